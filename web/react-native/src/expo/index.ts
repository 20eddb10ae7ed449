import type { Adapters } from "../adapters.js";
import { audio } from "./audio.js";
import { clipboard } from "./clipboard.js";
import { files } from "./files.js";
import { network } from "./network.js";
import { photos } from "./photos.js";
import { storage } from "./storage.js";

/** All of Expo's adapters except push, which needs credentials. Import single ones to install fewer modules. */
export const expoAdapters: Adapters = {
  storage,
  network,
  photos,
  files,
  audio,
  clipboard,
};
