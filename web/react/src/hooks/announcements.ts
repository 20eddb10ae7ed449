/** Reports whether a chat has the app's messages to all users. It has no members, and cannot be muted or cleared. */
export function isAnnouncements(conversation: string): boolean {
  return conversation === "~broadcast";
}
