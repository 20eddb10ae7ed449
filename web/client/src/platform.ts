// Supplies what React Native's engine or jsdom may lack. It must run before protobuf loads its descriptors.
import { configureTextEncoding } from "@bufbuild/protobuf/wire";
import { decodeUtf8, encodeUtf8 } from "./utf8.js";

if (typeof TextDecoder === "undefined") {
  configureTextEncoding({
    encodeUtf8,
    decodeUtf8,
    checkUtf8: (text) => !/[\ud800-\udfff]/u.test(text),
  });
}

// Babel's `for await` looks this symbol up.
(Symbol as { asyncIterator?: symbol }).asyncIterator ??= Symbol.for(
  "Symbol.asyncIterator",
);
