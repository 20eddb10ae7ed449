import type { ReportTarget } from "../hooks/people/contact.js";
import type { AllStrings } from "../locales/en.js";

/** Returns the title of the form that reports something. */
export function reportTitle(target: ReportTarget, strings: AllStrings): string {
  if ("user" in target) return strings.reportUserTitle;
  return target.id ? strings.reportMessageTitle : strings.reportGroupTitle;
}

/** Returns the categories of a report, with their labels. Moderators get the same word from every language. */
export function reportReasons(strings: AllStrings): [string, string][] {
  return [
    ["spam", strings.reportSpam],
    ["harassment", strings.reportHarassment],
    ["illegal", strings.reportIllegal],
    ["other", strings.reportOther],
  ];
}
