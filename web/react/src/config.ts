import { createContext, useContext, type ComponentType } from "react";
import type { AvatarProps } from "./avatar.js";
import type { ChatRowProps } from "./chat-list.js";
import type { ComposerProps } from "./composer.js";
import type { ConversationHeaderProps } from "./conversation-header.js";
import type { Formats } from "./formats.js";
import type { AllStrings } from "./locales/en.js";
import type { AttachmentProps } from "./message/attachment.js";
import type { MessageContentProps } from "./message/content.js";
import type { MarkdownProps } from "./message/markdown.js";
import type { MessageViewProps } from "./message/view.js";
import type { NewChatProps } from "./new-chat.js";

/** The components that an app can replace. Each default is exported under the same name. */
export interface Components {
  Attachment: ComponentType<AttachmentProps>;
  Avatar: ComponentType<AvatarProps>;
  ChatRow: ComponentType<ChatRowProps>;
  Composer: ComponentType<ComposerProps>;
  ConversationHeader: ComponentType<ConversationHeaderProps>;
  Markdown: ComponentType<MarkdownProps>;
  MessageContent: ComponentType<MessageContentProps>;
  MessageView: ComponentType<MessageViewProps>;
  NewChat: ComponentType<NewChatProps>;
}

/** What a `ChatRoot` gives to the components inside it. */
export interface Config extends Components {
  strings: AllStrings;
  formats: Formats;
  reactions: readonly string[];
  mediaUrl?: (url: string) => string | undefined;
}

export const ConfigContext = createContext<Config | undefined>(undefined);

/** Returns the configuration of the nearest `ChatRoot`. */
export function useConfig(): Config {
  const config = useContext(ConfigContext);
  if (!config)
    throw new Error(
      "Quorate's components must be inside a <ChatRoot> or a <Chat>",
    );
  return config;
}

/** Returns the kit's texts in the current language. */
export function useStrings(): AllStrings {
  return useConfig().strings;
}
