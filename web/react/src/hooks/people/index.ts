export {
  useDevices,
  useOwnProfile,
  type Devices,
  type ProfileChanges,
} from "./account.js";
export {
  useContact,
  useContactActions,
  useReport,
  type ContactActions,
  type ReportTarget,
} from "./contact.js";
export { useCreateChat, type GroupKind, type NewChatFields } from "./create.js";
export {
  useBans,
  useFindGroup,
  useGroupActions,
  type GroupActions,
  type GroupChanges,
} from "./group.js";
export { groupProperties } from "./group-properties.js";
export { useContacts, useJoinRequests, useRequestCount } from "./requests.js";
export { useRights, type Action, type Denial, type Rights } from "./rights.js";
export { useUserSuggestions } from "./suggestions.js";
