import { openAudio } from "../calls/ring.js";

/** A burst of messages sounds once in this time. */
const pauseMillis = 1500;
let playing = false;

/** Plays two short notes. Browsers keep a page silent until the user has interacted with it. */
export function chime(): void {
  const context = !playing && openAudio();
  if (!context) return;
  playing = true;
  for (const [frequency, start] of [
    [784, 0],
    [1047, 0.09],
  ] as const) {
    const note = new OscillatorNode(context, { frequency });
    const volume = new GainNode(context, { gain: 0 });
    volume.gain
      .setTargetAtTime(0.12, start, 0.005)
      .setTargetAtTime(0, start + 0.03, 0.07);
    note.connect(volume).connect(context.destination);
    note.start(start);
  }
  setTimeout(() => {
    playing = false;
    void context.close();
  }, pauseMillis);
}
