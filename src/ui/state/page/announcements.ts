// Queues screen reader announcements by priority and paces them to speaking speed. Text is formatted when spoken so that it is current, and
// a newer announcement replaces an older one with the same key.
import { create } from 'zustand';

/** Announcement topics, highest priority first. */
const TOPIC_PRIORITY = ['leader', 'chosen', 'act', 'notice', 'status', 'moment', 'question', 'selection'] as const;
export type AnnouncementTopic = (typeof TOPIC_PRIORITY)[number];

export interface Announcement {
  readonly id: number;
  readonly text: string;
}

/** Recent announcements, oldest first, so that missed ones can be read again. */
export const useAnnouncements = create<{ readonly said: readonly Announcement[] }>()(() => ({ said: [] }));

/** Debounce delay that merges rapid steps into one announcement. */
const DEBOUNCE_MS = 180;
/** Speaking time per character, at about 180 words per minute. */
const MS_PER_CHARACTER = 60;
const PAUSE_MS = 800;
/** How long a screen reader may need to process a change of the whole page. */
const SETTLE_MS = 1_500;
const MAX_HISTORY = 12;
/** Longer than the speech of any one caption, so that headlines wait only at a high speed. */
export const MAX_HEADLINE_BACKLOG_MS = 25_000;

interface QueuedAnnouncement {
  readonly topic: AnnouncementTopic;
  readonly getText: () => string;
  readonly minGapMs: number;
  readonly maxBacklogMs: number;
}

const queue = new Map<string, QueuedAnnouncement>();

/** The times are those of `performance.now()`. */
interface SpeechState {
  timer?: ReturnType<typeof setTimeout>;
  /** When the timer fires, or Infinity without a timer. */
  dueAtMs: number;
  spokenAtMs: number;
  /** The estimated end of the latest announcement. */
  speechEndsAtMs: number;
  /** Nothing is announced before this time. */
  settledAtMs: number;
  lastId: number;
}

const speech: SpeechState = { dueAtMs: Infinity, spokenAtMs: -Infinity, speechEndsAtMs: -Infinity, settledAtMs: -Infinity, lastId: 0 };

/**
 * Queues an announcement. `content` is a text or a function called at speaking time; '' is skipped. It replaces a queued announcement with
 * the same `key`. `minGapMs` is the delay after the previous announcement, unless another one is spoken sooner. `maxBacklogMs`
 * is how much earlier speech may still be unfinished. The screen reader then speaks the announcement after it.
 */
export function queueAnnouncement(
  topic: AnnouncementTopic,
  content: string | (() => string),
  { key = topic as string, minGapMs = 0, maxBacklogMs = 0 } = {},
): void {
  const announcement = { topic, getText: typeof content === 'string' ? () => content : content, minGapMs, maxBacklogMs };
  queue.set(key, announcement);
  scheduleSpeech(announcement);
}

export function cancelAnnouncement(key: string): void {
  queue.delete(key);
}

/** Whether, by estimate, the screen reader has not finished the earlier announcements. */
export const isSpeaking = (): boolean => performance.now() < speech.speechEndsAtMs - DEBOUNCE_MS;

/** Call on a key press. Any key interrupts a screen reader, so the queue need not wait for the previous announcement. */
export function markSpeechInterrupted(): void {
  Object.assign(speech, { speechEndsAtMs: -Infinity, settledAtMs: -Infinity });
  rescheduleSpeech();
}

/** Call when most of the page changes. Orca discards an announcement that arrives among many other changes. */
export function postponeSpeech(): void {
  speech.settledAtMs = performance.now() + SETTLE_MS;
  rescheduleSpeech();
}

function rescheduleSpeech(): void {
  clearTimeout(speech.timer);
  speech.dueAtMs = Infinity;
  for (const announcement of queue.values()) scheduleSpeech(announcement);
}

function scheduleSpeech({ minGapMs, maxBacklogMs }: QueuedAnnouncement): void {
  const { settledAtMs, speechEndsAtMs, spokenAtMs } = speech;
  const due = Math.max(performance.now() + DEBOUNCE_MS, settledAtMs, speechEndsAtMs - maxBacklogMs, spokenAtMs + minGapMs);
  if (due >= speech.dueAtMs) return;
  clearTimeout(speech.timer);
  speech.dueAtMs = due;
  speech.timer = setTimeout(speak, due - performance.now());
}

function speak(): void {
  speech.dueAtMs = Infinity;
  const inOrder = [...queue.values()].sort((a, b) => TOPIC_PRIORITY.indexOf(a.topic) - TOPIC_PRIORITY.indexOf(b.topic));
  queue.clear();
  const text = inOrder
    .map((w) => w.getText().trim())
    .filter((content) => content !== '')
    .join(' ');
  if (text === '') return;
  speech.spokenAtMs = performance.now();
  speech.speechEndsAtMs = Math.max(speech.speechEndsAtMs, speech.spokenAtMs) + PAUSE_MS + MS_PER_CHARACTER * text.length;
  rescheduleSpeech();
  const announcement = { id: ++speech.lastId, text };
  useAnnouncements.setState(({ said }) => ({ said: [...said, announcement].slice(-MAX_HISTORY) }));
}
