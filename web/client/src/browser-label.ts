// A user agent also names what it is derived from, so the first match counts.
const browsers = {
  Edge: /Edg/,
  Opera: /OPR/,
  Firefox: /Firefox|FxiOS/,
  Chrome: /Chrome|CriOS/,
  Safari: /Safari/,
};
const systems = ["iPhone", "iPad", "Android", "Windows", "Mac", "Linux"];

/** Returns a label such as "Firefox · Windows", or "" outside a browser. */
export function browserLabel(): string {
  const agent = (typeof navigator === "object" && navigator.userAgent) || "";
  return [
    Object.entries(browsers).find(([, pattern]) => pattern.test(agent))?.[0],
    systems.find((name) => agent.includes(name)),
  ]
    .filter(Boolean)
    .join(" · ");
}
