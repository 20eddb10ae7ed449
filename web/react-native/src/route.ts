/** A screen and what it shows. It is plain JSON, so it fits into any navigator's parameters. */
export type Route =
  | { screen: "chats" }
  /** `message` is the id of a message to show, such as a search result. */
  | { screen: "conversation"; conversation: string; message?: string }
  | { screen: "thread"; conversation: string; thread: string; message?: string }
  | { screen: "newChat" }
  | { screen: "members"; conversation: string }
  | { screen: "groupSettings"; conversation: string }
  | { screen: "profile"; user: string };

/** Shows a screen. With `reset`, the screens above the chat list are no longer of use, as after the user has left a group. */
export type Navigate = (route: Route, options?: { reset?: boolean }) => void;

/** The props that connect any screen to a navigator. */
export interface ScreenProps {
  /** Without it, the screen offers no other screens. */
  navigate?: Navigate;
  /** Without it, the screen has no back button. */
  onBack?: () => void;
  /** Pass false while another screen covers this one, so that nothing is marked as read. Default: true. */
  focused?: boolean;
  /** Pass false if the navigator draws the header. Default: true. */
  header?: boolean;
}
