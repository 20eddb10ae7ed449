export {
  maxPollOptions,
  usePollEditor,
  type PollDraft,
  type PollEditorState,
  type PollProblem,
} from "./poll-editor.js";
