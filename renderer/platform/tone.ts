// One soft tone, made here: no file to load, nothing that startles. Two windows of one computer sound once.

import type { Dispose } from '../../shared/base/disposer.ts';

const SECONDS = 1.6;
/** A fifth, quiet enough to talk over. */
const NOTES = [
  { hertz: 440, loudness: 0.1 },
  { hertz: 660, loudness: 0.05 },
];
const GESTURES = ['click', 'keydown'] as const;

/** One for all tones: Safari lets a context sound only if it was once started in a gesture, and a timer is none. */
let context: AudioContext | null = null;
let playing = 0;

function resume(): { readonly audio: AudioContext; readonly started: Promise<void> } {
  context ??= new AudioContext();
  return { audio: context, started: context.resume() };
}

/** A running context keeps the sound device busy, also when it is silent. */
async function suspendIfSilent(): Promise<void> {
  if (playing === 0) await context?.suspend();
}

/** Uses the next click or key to get the browser's permission for later tones. */
export function unlockTones(): Dispose {
  const stop = (): void => {
    for (const type of GESTURES) window.removeEventListener(type, unlock, true);
  };
  // Not every key counts as a gesture, so it listens until the context has started.
  const unlock = (): void => void resume().started.then(stop).then(suspendIfSilent).catch(console.warn);
  for (const type of GESTURES) window.addEventListener(type, unlock, true);
  return stop;
}

export async function playTone(): Promise<void> {
  // Before anything is awaited, while the gesture that may have asked for the tone still counts.
  const { audio, started } = resume();
  started.catch(console.warn);
  playing += 1;
  try {
    // A page served over plain HTTP has no Web Locks.
    if (!navigator.locks) await sound(audio);
    else await navigator.locks.request('quorum:tone', { ifAvailable: true }, (lock) => lock && sound(audio));
  } finally {
    playing -= 1;
    await suspendIfSilent();
  }
}

async function sound(audio: AudioContext): Promise<void> {
  const start = audio.currentTime;
  const notes = NOTES.map(({ hertz, loudness }) => {
    const note = new OscillatorNode(audio, { frequency: hertz });
    const volume = new GainNode(audio, { gain: 0 });
    volume.gain.linearRampToValueAtTime(loudness, start + 0.06);
    volume.gain.exponentialRampToValueAtTime(0.0001, start + SECONDS);
    note.connect(volume).connect(audio.destination);
    note.start(start);
    note.stop(start + SECONDS);
    return note;
  });
  // By time, not by the end of the notes: a page that may not sound yet would wait for them for ever.
  await new Promise((resolve) => setTimeout(resolve, SECONDS * 1000));
  for (const note of notes) note.disconnect();
}
