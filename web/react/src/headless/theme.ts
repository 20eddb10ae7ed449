// The values of styles/theme.css, for platforms without CSS. A test compares the two.

/** What an app needs to say to make the kit its own. */
export interface Brand {
  /** For buttons, badges, links and own messages. `themeOf` needs it as #rgb or #rrggbb. */
  color?: string;
  /** A font family. */
  font?: string;
  /** The radius of a bubble's corners in pixels. The other corners follow it. */
  radius?: number;
  /** Fills own messages with the colour itself, and not with a tint of it. */
  solid?: boolean;
}

/** The theme's values. Colours are #rrggbb, or #rrggbbaa for `hover` and `tint`. */
export type Theme = Record<
  | "accent"
  | "onAccent"
  | "accentText"
  | "surface"
  | "canvas"
  | "bubble"
  | "text"
  | "muted"
  | "border"
  | "danger"
  | "online"
  | "hover"
  | "tint"
  | "ownBubble"
  | "onOwnBubble"
  | "ownMuted"
  | "ownAccent",
  string
> & {
  /** The colours of avatars and names, by `hueIndexOf`. */
  hues: readonly string[];
  font?: string;
  fontSize: number;
  radius: number;
};

const palettes = {
  light: {
    accent: "#3f4fd8",
    surface: "#ffffff",
    canvas: "#f0f2f7",
    bubble: "#ffffff",
    text: "#191c27",
    muted: "#565d70",
    border: "#e3e5ed",
    danger: "#b8232f",
    hues: ["#ad2d5b", "#964800", "#176b3c", "#056677", "#2856c4", "#7439c2"],
  },
  dark: {
    accent: "#a3b0ff",
    surface: "#1a1c23",
    canvas: "#111318",
    bubble: "#252832",
    text: "#eceef5",
    muted: "#b0b6c8",
    border: "#2e313d",
    danger: "#ff9ba1",
    hues: ["#ffa3c2", "#ffbd80", "#86dfa9", "#7ddaeb", "#a1bfff", "#d0b0ff"],
  },
};

/** Returns which of the theme's `hues` an id has. */
export function hueIndexOf(id: string): number {
  return (
    [...id].reduce(
      (sum, letter) => (sum * 31 + letter.codePointAt(0)!) % 997,
      0,
    ) % 6
  );
}

/** Returns red, green and blue, from 0 to 1. */
function channelsOf(color: string): number[] {
  if (!/^#([\da-f]{3}){1,2}$/i.test(color))
    throw new TypeError(
      `A brand's color must be #rgb or #rrggbb, not "${color}"`,
    );
  const digits = color.length === 4 ? color.replace(/\w/g, "$&$&") : color;
  return digits.match(/\w\w/g)!.map((pair) => parseInt(pair, 16) / 255);
}

const hexOf = (channels: number[]) =>
  `#${channels
    .map((one) =>
      Math.round(one * 255)
        .toString(16)
        .padStart(2, "0"),
    )
    .join("")}`;

const linearOf = (color: string) =>
  channelsOf(color).map((one) =>
    one <= 0.04045 ? one / 12.92 : ((one + 0.055) / 1.055) ** 2.4,
  );

const toGamma = (one: number) =>
  one <= 0.0031308 ? one * 12.92 : 1.055 * one ** (1 / 2.4) - 0.055;

function luminanceOf(color: string): number {
  const [red = 0, green = 0, blue = 0] = linearOf(color);
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

const blackOrWhite = (background: string) =>
  luminanceOf(background) < 0.1833 ? "#ffffff" : "#000000";

function mix(color: string, share: number, rest: string): string {
  const others = channelsOf(rest);
  return hexOf(
    channelsOf(color).map((one, i) => one * share + others[i]! * (1 - share)),
  );
}

/** Darkens or lightens a colour until it is readable as text on the scheme's backgrounds. */
function asText(color: string, dark: boolean): string {
  const y = luminanceOf(color);
  const linear = linearOf(color);
  const scale = dark
    ? Math.max(1, Math.min(0.44 / (y + 1e-6), 1 / (Math.max(...linear) + 1e-6)))
    : Math.min(1, 0.12 / (y + 1e-6));
  const white = dark ? Math.max(0, (0.44 - y * scale) / (1.01 - y * scale)) : 0;
  return hexOf(linear.map((one) => toGamma(one * scale * (1 - white) + white)));
}

/** Returns a brand's theme. Each text colour has a contrast of at least 4.5 with its backgrounds. */
export function themeOf(
  scheme: "light" | "dark",
  { color, font, radius = 16, solid }: Brand = {},
): Theme {
  const dark = scheme === "dark";
  const palette = palettes[scheme];
  const accent = hexOf(channelsOf(color ?? palette.accent));
  const accentText = asText(accent, dark);
  const tinted = dark
    ? mix(accent, 0.22, "#14172e")
    : mix(accent, 0.18, "#fff");
  const ownBubble = solid ? accent : tinted;
  const y = luminanceOf(ownBubble);
  const ink = (dark ? y > 0.055 : y < 0.72)
    ? blackOrWhite(ownBubble)
    : undefined;
  return {
    ...palette,
    accent,
    accentText,
    onAccent: blackOrWhite(accent),
    online: "#22b45f",
    hover: `${palette.muted}17`,
    tint: `${accent}1c`,
    ownBubble,
    onOwnBubble: ink ?? palette.text,
    ownMuted: ink ?? palette.muted,
    ownAccent: ink ?? accentText,
    font,
    fontSize: 15,
    radius,
  };
}
