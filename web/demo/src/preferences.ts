import { useEffect, useState } from "react";
import { textsFor } from "./texts.js";

export type Preferences = ReturnType<typeof usePreferences>;

/** The theme and the language of this tab. They follow the system until the user switches. */
export function usePreferences() {
  const [locale, setLocale] = useState(
    sessionStorage.getItem("locale") ?? navigator.language,
  );
  const [theme, setTheme] = useState(
    (sessionStorage.getItem("theme") ?? undefined) as
      "light" | "dark" | undefined,
  );
  const texts = textsFor(locale);
  useEffect(() => {
    document.documentElement.lang = locale.startsWith("zh") ? locale : "en";
  }, [locale]);
  return {
    locale,
    theme,
    texts,
    switchLanguage: () => {
      sessionStorage.setItem("locale", texts.otherLocale);
      setLocale(texts.otherLocale);
    },
    switchTheme: () => {
      const dark = theme
        ? theme === "dark"
        : matchMedia("(prefers-color-scheme: dark)").matches;
      const next = dark ? "light" : "dark";
      sessionStorage.setItem("theme", next);
      setTheme(next);
    },
  };
}
