import { Notify } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { isMuted } from "../headless/chats.js";
import { useChat } from "../hooks/chats.js";
import { useChatSettings } from "../hooks/find/chat-settings.js";
import { FormDialog } from "../people/form.js";
import type { NotificationDialogProps } from "./props.js";

const muteSeconds = [3600, 8 * 3600, 7 * 86_400];

/** A setting. One without `notify` keeps the present one. */
type Choice = [label: string, notify?: Notify, seconds?: number];

export function NotificationDialog({
  conversation,
  onClose,
}: NotificationDialogProps): ReactNode {
  const { strings, formats } = useConfig();
  const chat = useChat(conversation);
  const { setNotify } = useChatSettings(conversation);
  const [chosen, choose] = useState<Choice>();
  const choices: Choice[] = [
    [strings.notifyAll, Notify.ALL],
    [strings.notifyMentions, Notify.MENTIONS],
    ...muteSeconds.map((seconds): Choice => [
      strings.muteFor(strings.lifetime(seconds)),
      Notify.QUIET,
      seconds,
    ]),
    [strings.muteForever, Notify.QUIET],
  ];
  if (chat?.quietUntilMillis)
    choices.push([
      strings.mutedUntil(formats.format("full", chat.quietUntilMillis)),
    ]);
  const present =
    chat &&
    choices.at(isMuted(chat) ? -1 : chat.notify === Notify.MENTIONS ? 1 : 0);
  return (
    <FormDialog
      label={strings.chatNotifications}
      action={strings.save}
      onSubmit={async () => chosen?.[1] && setNotify(chosen[1], chosen[2])}
      onClose={onClose}
    >
      <div
        className="qr-settings-rows"
        role="radiogroup"
        aria-label={strings.chatNotifications}
      >
        {choices.map((choice) => (
          <label key={choice[0]} className="qr-check-field">
            <input
              type="radio"
              name="notify"
              checked={choice[0] === (chosen ?? present)?.[0]}
              onChange={() => choose(choice)}
            />
            <span>{choice[0]}</span>
          </label>
        ))}
      </div>
      {chat?.archived && <small>{strings.archiveHint}</small>}
    </FormDialog>
  );
}
