// The messenger on react-native-web. The test sets `settings` before the page loads.
import {
  ChatProvider,
  Messenger,
  PermissionError,
  type Adapters,
  type ChatProviderProps,
} from "@quorate/react-native";
import { registerRootComponent } from "expo";

declare const settings: ChatProviderProps;

function chooseFiles(): Promise<File[]> {
  const input = Object.assign(document.createElement("input"), {
    type: "file",
    multiple: true,
  });
  return new Promise((resolve) => {
    input.onchange = () => resolve([...input.files!]);
    input.click();
  });
}

const adapters: Adapters = {
  storage: {
    getItem: (key) => localStorage.getItem(key),
    setItem: (key, value) => localStorage.setItem(key, value),
    removeItem: (key) => localStorage.removeItem(key),
    getAllKeys: () => Object.keys(localStorage),
  },
  photos: {
    pick: chooseFiles,
    take: () => Promise.reject(new PermissionError("camera")),
  },
  files: { pick: chooseFiles },
  clipboard: { copy: (text) => navigator.clipboard.writeText(text) },
  audio: {
    record: () =>
      Promise.resolve({
        stop: () =>
          Promise.resolve({
            ...{ name: "voice.m4a", type: "audio/mp4", size: 900 },
            read: (_, length) => Promise.resolve(new Uint8Array(length)),
          }),
      }),
    play: () => ({ pause() {}, resume() {}, close() {} }),
  },
};

registerRootComponent(() => (
  <ChatProvider {...settings} adapters={adapters}>
    <Messenger />
  </ChatProvider>
));
