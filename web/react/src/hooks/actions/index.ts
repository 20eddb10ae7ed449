export {
  canForward,
  useAllowedActions,
  type AllowedActions,
} from "./allowed.js";
export {
  useForward,
  type ForwardFailure,
  type ForwardProgress,
  type ForwardStep,
  type Forwarding,
} from "./forward.js";
export type { Notice } from "./notice.js";
export { useNotices } from "./notices.js";
export { usePinned } from "./pinned.js";
export { usePoll, type PollState } from "./poll.js";
export {
  maxPollOptions,
  usePollEditor,
  type PollDraft,
  type PollEditorState,
  type PollProblem,
} from "./poll-editor.js";
export {
  maxSelected,
  useHideMessages,
  useSelection,
  type MessageSelection,
} from "./selection.js";
export { useReactors, useReaders, useVoters } from "./user-lists.js";
