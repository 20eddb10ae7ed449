import { useEffect } from "react";
import { notify } from "../alerts/notification.js";
import { isAway, onAwayChange } from "../attention.js";

/** The frequencies in Hz, and the start and length in seconds of each beep. A pattern repeats after `period` seconds. */
const tones = {
  incoming: { hz: [660, 880], beeps: [0, 0.6], length: 0.4, period: 3 },
  outgoing: { hz: [425], beeps: [0], length: 1, period: 4 },
  waiting: { hz: [425], beeps: [0, 0.4], length: 0.2, period: 5 },
};

const volume = 0.12;
/** A beep that starts or stops at once would click. */
const fadeSeconds = 0.02;

/** A call must still work where the browser has no audio, or refuses one more context. */
export function openAudio(): AudioContext | undefined {
  try {
    return new AudioContext();
  } catch {
    return undefined;
  }
}

/** Plays a tone while it is named. It is one looped buffer, which needs no timer in a hidden tab. */
export function useTone(name: keyof typeof tones | undefined): void {
  useEffect(() => {
    const context = name && openAudio();
    if (!context) return;
    const { hz, beeps, length, period } = tones[name];
    const rate = context.sampleRate;
    const buffer = context.createBuffer(1, period * rate, rate);
    const beep = Float32Array.from({ length: length * rate }, (_, i) => {
      const t = i / rate;
      const fade = Math.min(1, t / fadeSeconds, (length - t) / fadeSeconds);
      const wave = hz.reduce(
        (sum, f) => sum + Math.sin(2 * Math.PI * f * t),
        0,
      );
      return wave * fade * volume;
    });
    for (const start of beeps)
      buffer.copyToChannel(beep, 0, Math.round(start * rate));
    const source = new AudioBufferSourceNode(context, { buffer, loop: true });
    source.connect(context.destination);
    source.start();
    // Browsers keep a page silent until the user has interacted with it.
    const resume = () => void context.resume().catch(() => {});
    addEventListener("click", resume);
    return () => {
      removeEventListener("click", resume);
      void context.close();
    };
  }, [name]);
}

const flashMillis = 1000;

/** While the user is away, flashes the page's title, and shows a notification if the app has that permission. */
export function useHiddenAlert(
  title: string | undefined,
  body: string,
  tag: string,
): void {
  useEffect(() => {
    if (!title) return;
    let own = "";
    let flashed: string | undefined;
    let notification: Notification | undefined;
    // The app may set its title at any time, and that one stays.
    const restore = () => {
      if (document.title === flashed) document.title = own;
      flashed = undefined;
    };
    const flash = () => {
      if (flashed !== undefined || !isAway()) return restore();
      own = document.title;
      document.title = `📞 ${title}`;
      flashed = document.title;
    };
    const update = () => {
      flash();
      notification?.close();
      notification = isAway()
        ? notify(title, { body, tag, requireInteraction: true })
        : undefined;
    };
    update();
    const timer = setInterval(flash, flashMillis);
    const stop = onAwayChange(update);
    return () => {
      stop();
      clearInterval(timer);
      restore();
      notification?.close();
    };
  }, [title, body, tag]);
}
