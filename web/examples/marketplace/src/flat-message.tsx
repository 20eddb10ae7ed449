import {
  MessageAvatar,
  MessageBody,
  MessageFrame,
  MessageNotes,
  MessageQuote,
  MessageReactions,
  MessageSender,
  MessageStop,
  MessageThreadChip,
  MessageTicks,
  MessageTime,
  MessageToolbar,
  MessageUnsentActions,
  type MessageViewProps,
} from "@quorate/react";

/** A message as a row without a bubble. */
export function FlatMessage(props: MessageViewProps) {
  return (
    <MessageFrame {...props} className="flex gap-3 py-2">
      <MessageAvatar />
      <div className="grid min-w-0 flex-1 justify-items-start gap-1 break-words">
        <div className="flex items-center gap-2">
          <MessageSender /> <MessageTime /> <MessageNotes /> <MessageTicks />
        </div>
        <MessageQuote />
        <MessageBody />
        <div className="flex flex-wrap gap-1">
          <MessageReactions /> <MessageThreadChip /> <MessageStop />
        </div>
        <MessageUnsentActions />
      </div>
      <MessageToolbar />
    </MessageFrame>
  );
}
