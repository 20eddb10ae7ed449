import { communityOf, type Message } from "@quorate/client";
import { useEffect, useState } from "react";
import { isAway, onAwayChange } from "../attention.js";
import { titleOf } from "../headless/chats.js";
import { previewOf } from "../headless/preview.js";
import { useKit } from "../headless/settings.js";
import { useSession } from "../hooks/provider.js";
import { useStable } from "../hooks/resource.js";
import { useNavigation } from "../navigation.js";
import { chime } from "./chime.js";
import { alertsKey, type AlertChoices } from "./host.js";
import { notify } from "./notification.js";

/** Of a batch, as after a reconnect, only the newest messages alert. */
const maxPerBatch = 5;
/** The tab that the user is looking at has this long to claim a message before the others. */
const headStartMillis = 300;
const claimMillis = 10_000;

const sleep = (millis: number) =>
  new Promise((resolve) => setTimeout(resolve, millis));

/** Reports whether this tab is the first to ask for a name. Without Web Locks, as over plain HTTP, each tab is. */
function claim(name: string): Promise<boolean> {
  return new Promise<boolean>((resolve, reject) => {
    navigator.locks
      .request(name, { ifAvailable: true }, (lock) => {
        resolve(!!lock);
        return sleep(claimMillis);
      })
      .catch(reject);
  }).catch(() => true);
}

/** Sounds and notifies for the messages that the cluster would push, unless the user is looking at their chat. */
export function Alerts(): null {
  const { client, user, chats, records, openLists, report } = useSession();
  const kit = useKit();
  const { strings } = kit;
  const { openChat } = useNavigation();
  /** The latest notification of each conversation. */
  const [shown] = useState(() => new Map<string, Notification | undefined>());
  const show = (message: Message) => {
    const { conversation, id, thread, sender, from } = message;
    const chat = chats.get(communityOf(conversation) ?? conversation);
    const name = sender?.nickname || sender?.name || from;
    // The system may keep a notification for longer than the message lives.
    const text = message.disappearsMillis
      ? strings.disappearing
      : previewOf(message, { ...kit, user, maxLength: 200 });
    const body = chat && !chat.peer && name ? `${name}: ${text}` : text;
    shown.get(conversation)?.close();
    shown.set(
      conversation,
      notify(
        chat ? titleOf(chat, strings) : name,
        { body, tag: id, silent: true },
        () => openChat?.(conversation, { id, thread }),
      ),
    );
  };
  const alert = useStable(async (message: Message, signal: AbortSignal) => {
    const { conversation, thread, id } = message;
    if (isAway()) await sleep(headStartMillis);
    if (!(await claim(`quorate alert ${user} ${conversation} ${id}`))) return;
    // Another tab may have changed the choices.
    const choices = await records.get<AlertChoices>(alertsKey);
    if (
      signal.aborted ||
      (!isAway() && openLists.has(`${thread} ${conversation}`))
    )
      return;
    if (choices?.sound) chime();
    if (choices?.desktop && isAway()) show(message);
  });
  useEffect(() => {
    const mounted = new AbortController();
    const { signal } = mounted;
    const follow = async () => {
      await sleep(0); // the stream of an earlier mount closes first
      if (signal.aborted) return;
      const stream = await client.messages("", { signal });
      try {
        for (;;) {
          const { messages } = await stream.next({ signal });
          for (const message of messages
            .filter((one) => one.notify)
            .slice(-maxPerBatch))
            alert(message, signal).catch(report);
        }
      } finally {
        stream.close();
      }
    };
    follow().catch((error) => signal.aborted || report(error));
    const clear = () => {
      for (const notification of shown.values()) notification?.close();
      shown.clear();
    };
    const stop = onAwayChange(() => isAway() || clear());
    return () => {
      mounted.abort();
      stop();
      clear();
    };
  }, [client, report, alert, shown]);
  return null;
}
