import { textOf, type Media } from "@quorate/client";
import { createElement, useEffect } from "react";
import { create } from "react-test-renderer";
import * as hooks from "../../react/src/hooks/index.js";

function useChatScreen(id: string) {
  const { messages } = hooks.useMessages(id);
  const last = messages.at(-1);
  return {
    messages,
    texts: messages.map(textOf),
    fileId: (last?.elements[0]?.what.value as Media | undefined)?.fileId,
    sender: hooks.useName(last?.from),
    status: hooks.useConnection().status,
    unread: hooks.useChats().chats[0]?.unread,
    typing: hooks.useTyping(id),
    members: hooks.useMembers(id).items.length,
    composer: hooks.useComposer(id),
    markRead: hooks.useMarkRead(id),
  };
}

/** Renders the hooks of a chat screen without react-dom. `shown` has their latest results. */
export function mountChat(props: hooks.QuorateProviderProps, id: string) {
  const shown = {} as ReturnType<typeof useChatScreen> & { url?: string };
  function File({ fileId }: { fileId: string }) {
    const url = hooks.useFileLink(id, fileId).link?.original?.url;
    useEffect(() => void Object.assign(shown, { url }));
    return null;
  }
  function Screen() {
    const state = useChatScreen(id);
    useEffect(() => void Object.assign(shown, state));
    return state.fileId && createElement(File, { fileId: state.fileId });
  }
  const root = create(
    createElement(hooks.QuorateProvider, props, createElement(Screen)),
  );
  return { shown, unmount: () => root.unmount() };
}
