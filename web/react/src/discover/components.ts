// The defaults of the replaceable components for the directory, invites and official accounts.
import { screen } from "../on-demand.js";

/** The buttons below an official account's posts: write to it privately, and unsubscribe. */
export const AccountActions = /* @__PURE__ */ screen("AccountActions");

/** A dialog that searches the listed groups, live rooms and official accounts. */
export const Directory = /* @__PURE__ */ screen("Directory");

/** A dialog that creates and revokes a group's invite links and invitations. */
export const InviteDialog = /* @__PURE__ */ screen("InviteDialog");

/** A dialog that shows where an invite link leads, and joins by it. */
export const InvitePreview = /* @__PURE__ */ screen("InvitePreview");
