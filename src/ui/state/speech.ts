// What a screen reader is given to say, and when: who leads, what was chosen, what an act did, in that order and at a speed that a person can follow.
// What waits is worded when its turn comes, so that it is true then; a newer word about the same thing takes the place of an older one.
import { create } from 'zustand';

/** What it is about; of several that wait, the first of these is said first. */
const ORDER = ['leader', 'chosen', 'act', 'notice', 'status', 'moment', 'selection'] as const;
export type About = (typeof ORDER)[number];

export interface Sentence {
  readonly id: number;
  readonly text: string;
}

/** The last that was said, oldest first: what was missed can be read again. */
export const useSpeech = create<{ readonly said: readonly Sentence[] }>()(() => ({ said: [] }));

/** Steps that follow one another quickly are one. */
const SETTLE_MILLIS = 180;
/** About 180 words a minute, and a pause. */
const MILLIS_A_LETTER = 60;
const PAUSE_MILLIS = 800;
const KEPT = 12;

interface Waiting {
  readonly about: About;
  readonly words: () => string;
}

const waiting = new Map<string, Waiting>();
const voice = {
  timer: undefined as ReturnType<typeof setTimeout> | undefined,
  due: Infinity,
  saidAt: -Infinity,
  freeAt: -Infinity,
  said: 0,
};

/**
 * Has it said as soon as the voice is free. `words`: a text, or how it is worded then; '' says nothing. `key`: what an older word about the same thing is known
 * by. `patience`: so long after the last words it is said by itself; together with others it is said earlier.
 */
export function say(about: About, words: string | (() => string), { key = about as string, patience = 0 } = {}): void {
  waiting.set(key, { about, words: typeof words === 'string' ? () => words : words });
  plan(Math.max(performance.now() + SETTLE_MILLIS, voice.freeAt, voice.saidAt + patience));
}

/** What waits under this key is not true any more. */
export function unsay(key: string): void {
  waiting.delete(key);
}

/** Every key silences a screen reader: what waits need not wait for the end of the last words. */
export function silenced(): void {
  voice.freeAt = -Infinity;
  if (voice.due === Infinity) return;
  voice.due = Infinity;
  plan(performance.now() + SETTLE_MILLIS);
}

function plan(due: number): void {
  if (due >= voice.due) return;
  clearTimeout(voice.timer);
  voice.due = due;
  voice.timer = setTimeout(speak, due - performance.now());
}

function speak(): void {
  voice.due = Infinity;
  const inOrder = [...waiting.values()].sort((a, b) => ORDER.indexOf(a.about) - ORDER.indexOf(b.about));
  waiting.clear();
  const text = inOrder
    .map((w) => w.words().trim())
    .filter((words) => words !== '')
    .join(' ');
  if (text === '') return;
  voice.saidAt = performance.now();
  voice.freeAt = voice.saidAt + PAUSE_MILLIS + MILLIS_A_LETTER * text.length;
  const sentence = { id: ++voice.said, text };
  useSpeech.setState(({ said }) => ({ said: [...said, sentence].slice(-KEPT) }));
}
