// Supplies what React Native's engine or jsdom may lack. It must run before protobuf loads its descriptors.
import {
  configureTextEncoding,
  getTextEncoding,
} from "@bufbuild/protobuf/wire";
import { decodeUtf8, encodeUtf8 } from "./utf8.js";

if (typeof TextDecoder === "undefined") {
  configureTextEncoding({
    encodeUtf8,
    decodeUtf8,
    checkUtf8: (text) => !/[\ud800-\udfff]/u.test(text),
  });
} else {
  // TextDecoder drops a leading U+FEFF, which would change an id or shift a stream's text.
  const usual = getTextEncoding();
  configureTextEncoding({
    ...usual,
    decodeUtf8: (bytes, strict) =>
      bytes[0] === 0xef
        ? decodeUtf8(bytes, strict)
        : usual.decodeUtf8(bytes, strict),
  });
}

// Babel's `for await` looks this symbol up.
(Symbol as { asyncIterator?: symbol }).asyncIterator ??= Symbol.for(
  "Symbol.asyncIterator",
);
