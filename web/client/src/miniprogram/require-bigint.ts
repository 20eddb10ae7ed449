// This runs first. Without the methods of DataView, protobuf would silently decode 64-bit numbers as strings.
if (typeof BigInt !== "function" || !("getBigInt64" in DataView.prototype))
  throw new Error(
    "quorate: this JavaScript engine lacks BigInt. The client needs iOS 15 or newer.",
  );

export {};
