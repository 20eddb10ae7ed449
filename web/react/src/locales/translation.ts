import type { AllStrings, Strings } from "./en.js";

/** Texts that have taken the place of an older one, which an app's translation may have instead. */
const predecessors = {
  searchEverything: "search",
  nothingFound: "noResults",
  invitePeople: "addPeople",
} as const;

/** Completes an app's texts with the built-in ones. */
export function withDefaults(
  given: Partial<Strings> = {},
  defaults: AllStrings,
): AllStrings {
  const entries = [
    ...Object.entries(predecessors).map(([key, old]) => [key, given[old]]),
    ...Object.entries(given),
  ].filter(([, text]) => text !== undefined);
  return { ...defaults, ...(Object.fromEntries(entries) as object) };
}
