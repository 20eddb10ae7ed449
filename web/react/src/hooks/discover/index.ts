export { useOfficialAccount, type OfficialAccount } from "./accounts.js";
export { useDirectory } from "./directory.js";
export { useInvitations } from "./invitations.js";
export {
  inviteCodeOf,
  useInviteActions,
  useInviteLink,
  useInviteLinks,
  type InviteActions,
} from "./invites.js";
