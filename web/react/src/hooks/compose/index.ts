export { useEmojiPreferences, type EmojiPreferences } from "./emoji.js";
