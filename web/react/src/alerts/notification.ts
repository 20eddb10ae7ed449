/** Shows a desktop notification, if the page may. Several tabs show only one if they use the same tag. */
export function notify(
  title: string,
  options: NotificationOptions,
  onClick?: () => void,
): Notification | undefined {
  try {
    if (Notification.permission !== "granted") return undefined;
    const shown = new Notification(title, options);
    shown.onclick = () => {
      focus();
      onClick?.();
    };
    return shown;
  } catch {
    return undefined; // phones have notifications only in a service worker
  }
}
