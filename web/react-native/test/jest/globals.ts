// Expo's own fetch needs its native module, so Node's stays.
process.env.EXPO_PUBLIC_USE_RN_FETCH = "1";

// Hermes has none of these.
for (const name of [
  "RelativeTimeFormat",
  "Segmenter",
  "PluralRules",
  "ListFormat",
  "DisplayNames",
  "Locale",
])
  Reflect.deleteProperty(Intl, name);
