// One soft tone, made here: no file to load, nothing that startles. Two windows of one computer sound once.

const SECONDS = 1.6;
/** A fifth, quiet enough to talk over. */
const NOTES = [
  { hertz: 440, loudness: 0.1 },
  { hertz: 660, loudness: 0.05 },
];

export async function playTone(): Promise<void> {
  // A page served over plain HTTP has no Web Locks.
  if (!navigator.locks) return sound();
  await navigator.locks.request('quorum:tone', { ifAvailable: true }, async (lock) => {
    if (lock) await sound();
  });
}

async function sound(): Promise<void> {
  const audio = new AudioContext();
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
  await audio.close();
}
