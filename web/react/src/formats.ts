type Millis = bigint | number;

const dayMillis = 86_400_000;

/** Returns the number of a time's day in the device's time zone. */
export function dayOf(millis: Millis): number {
  const date = new Date(Number(millis));
  return Math.floor(
    (date.getTime() - date.getTimezoneOffset() * 60_000) / dayMillis,
  );
}

/** Formats seconds as m:ss. */
export function duration(seconds: number): string {
  const whole = Number.isFinite(seconds) ? Math.max(Math.round(seconds), 0) : 0;
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, "0")}`;
}

/** Returns a valid language tag. It reads POSIX names such as "zh_CN.UTF-8", and falls back on the language alone, and then on the device's. */
export function usableLocale(
  wanted = "",
  device = new Intl.DateTimeFormat().resolvedOptions().locale,
): string {
  for (const name of [wanted, device]) {
    const tag = String(name)
      .replace(/[.@].*/, "")
      .replaceAll("_", "-");
    for (const candidate of [tag, tag.split("-")[0]!])
      try {
        return Intl.getCanonicalLocales(candidate)[0]!;
      } catch {
        // Try the next one.
      }
  }
  return "en";
}

const styles = {
  time: { timeStyle: "short" },
  full: { dateStyle: "medium", timeStyle: "short" },
  date: { dateStyle: "long" },
  shortDate: { dateStyle: "short" },
  weekday: { weekday: "short" },
} as const;

/** Formats times and sizes for a locale. It keeps its formatters, which are slow to create. */
export class Formats {
  readonly #formatters: Partial<
    Record<keyof typeof styles, Intl.DateTimeFormat>
  > = {};
  /** The latest result of each style. Messages often follow each other within a minute. */
  readonly #latest: Partial<Record<keyof typeof styles, [number, string]>> = {};
  #relative?: Intl.RelativeTimeFormat;

  /** Times are relative to `today`. A new instance at midnight renders everything again that shows one. */
  constructor(
    private readonly locale: string,
    private readonly today: number,
  ) {}

  format(style: keyof typeof styles, millis: Millis): string {
    const minute = Math.floor(Number(millis) / 60_000);
    const latest = this.#latest[style];
    if (latest?.[0] === minute) return latest[1];
    const text = (this.#formatters[style] ??= new Intl.DateTimeFormat(
      this.locale,
      styles[style],
    )).format(Number(millis));
    this.#latest[style] = [minute, text];
    return text;
  }

  /** "today", "yesterday", or the date. */
  day(millis: Millis): string {
    const days = dayOf(millis) - this.today;
    // Hermes lacks RelativeTimeFormat unless the app has added it.
    if ((days !== 0 && days !== -1) || !Intl.RelativeTimeFormat)
      return this.format("date", millis);
    this.#relative ??= new Intl.RelativeTimeFormat(this.locale, {
      numeric: "auto",
    });
    return this.#relative.format(days, "day");
  }

  /** The time for today, the weekday within a week, and otherwise the date. */
  recent(millis: Millis): string {
    const age = this.today - dayOf(millis);
    return this.format(
      age <= 0 ? "time" : age < 7 ? "weekday" : "shortDate",
      millis,
    );
  }

  size(bytes: bigint | number): string {
    const power = Math.min(Math.floor(Math.log10(Number(bytes) || 1) / 3), 3);
    const amount = (Number(bytes) / 1000 ** power).toLocaleString(this.locale, {
      maximumFractionDigits: 1,
    });
    return `${amount} ${["B", "kB", "MB", "GB"][power]}`;
  }
}
