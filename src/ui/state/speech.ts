// Queues screen reader announcements by priority and paces them to speaking speed. Text is formatted when spoken so that it is current, and
// a newer announcement replaces an older one with the same key.
import { create } from 'zustand';

/** Announcement topics, highest priority first. */
const ORDER = ['leader', 'chosen', 'act', 'notice', 'status', 'moment', 'selection'] as const;
export type About = (typeof ORDER)[number];

export interface Sentence {
  readonly id: number;
  readonly text: string;
}

/** Recent announcements, oldest first, so that missed ones can be read again. */
export const useSpeech = create<{ readonly said: readonly Sentence[] }>()(() => ({ said: [] }));

/** Debounce delay that merges rapid steps into one announcement. */
const SETTLE_MILLIS = 180;
/** Speaking time per character, at about 180 words per minute. */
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
 * Queues an announcement. `content` is a text or a function called at speaking time; '' is skipped. It replaces a queued announcement with
 * the same `key`. `minGapMs` is the delay after the previous announcement, unless another one is spoken sooner.
 */
export function say(about: About, words: string | (() => string), { key = about as string, patience = 0 } = {}): void {
  waiting.set(key, { about, words: typeof words === 'string' ? () => words : words });
  plan(Math.max(performance.now() + SETTLE_MILLIS, voice.freeAt, voice.saidAt + patience));
}

/** Drops the queued announcement with this key. */
export function unsay(key: string): void {
  waiting.delete(key);
}

/** Call on a key press. Any key interrupts a screen reader, so the queue need not wait for the previous announcement. */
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
