import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { say, silenced, unsay, useSpeech } from './speech.ts';

const said = (): readonly string[] => useSpeech.getState().said.map((s) => s.text);

beforeAll(() => void vi.useFakeTimers());
beforeEach(() => {
  vi.advanceTimersByTime(100_000);
  useSpeech.setState({ said: [] });
});

describe('screen reader announcements', () => {
  it('announces the leader first, then chosen slots, then actions', () => {
    say('act', 'n1 crashes.');
    say('chosen', 'Slot 4 is chosen.');
    say('leader', 'Nobody leads.');
    vi.advanceTimersByTime(200);
    expect(said()).toEqual(['Nobody leads. Slot 4 is chosen. n1 crashes.']);
  });

  it('waits for the previous announcement to finish and queues new ones meanwhile', () => {
    say('act', 'n1 crashes.');
    vi.advanceTimersByTime(200);
    say('leader', 'n2 leads ballot 2.n2.');
    say('status', 'Done.');
    vi.advanceTimersByTime(500);
    expect(said()).toHaveLength(1);
    vi.advanceTimersByTime(2_000);
    expect(said()).toEqual(['n1 crashes.', 'n2 leads ballot 2.n2. Done.']);
  });

  it('keeps only the newest announcement per key and formats it when spoken', () => {
    let slot = 4;
    say('moment', 'One event.');
    say('moment', () => `Up to slot ${slot}.`);
    slot = 9;
    vi.advanceTimersByTime(200);
    expect(said()).toEqual(['Up to slot 9.']);
  });

  it('stops waiting once a key press has interrupted the screen reader', () => {
    say('moment', 'A long sentence about an event of no great interest to anybody.');
    vi.advanceTimersByTime(200);
    say('moment', 'The next one.');
    silenced();
    vi.advanceTimersByTime(200);
    expect(said().at(-1)).toBe('The next one.');
  });

  it('throttles frequent announcements and drops canceled ones', () => {
    say('leader', 'n1 leads.');
    vi.advanceTimersByTime(200);
    say('chosen', 'Slot 5 is chosen.', { patience: 8_000 });
    vi.advanceTimersByTime(7_000);
    expect(said()).toHaveLength(1);
    vi.advanceTimersByTime(1_500);
    expect(said().at(-1)).toBe('Slot 5 is chosen.');
    say('status', 'Working.', { key: 'work' });
    unsay('work');
    vi.advanceTimersByTime(10_000);
    expect(said()).toHaveLength(2);
  });
});
