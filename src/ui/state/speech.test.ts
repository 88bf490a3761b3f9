// What is said, in which order, and how fast: with a clock of the test's own.
import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { say, silenced, unsay, useSpeech } from './speech.ts';

const said = (): readonly string[] => useSpeech.getState().said.map((s) => s.text);

beforeAll(() => void vi.useFakeTimers());
beforeEach(() => {
  vi.advanceTimersByTime(100_000);
  useSpeech.setState({ said: [] });
});

describe('the voice', () => {
  it('says first who leads, then what was chosen, then what an act did', () => {
    say('act', 'n1 crashes.');
    say('chosen', 'Slot 4 is chosen.');
    say('leader', 'Nobody leads.');
    vi.advanceTimersByTime(200);
    expect(said()).toEqual(['Nobody leads. Slot 4 is chosen. n1 crashes.']);
  });

  it('waits until the last words can have been heard, and loses nothing meanwhile', () => {
    say('act', 'n1 crashes.');
    vi.advanceTimersByTime(200);
    say('leader', 'n2 leads ballot 2.n2.');
    say('status', 'Done.');
    vi.advanceTimersByTime(500);
    expect(said()).toHaveLength(1);
    vi.advanceTimersByTime(2_000);
    expect(said()).toEqual(['n1 crashes.', 'n2 leads ballot 2.n2. Done.']);
  });

  it('says the newest of what replaces one another, worded when its turn comes', () => {
    let slot = 4;
    say('moment', 'One event.');
    say('moment', () => `Up to slot ${slot}.`);
    slot = 9;
    vi.advanceTimersByTime(200);
    expect(said()).toEqual(['Up to slot 9.']);
  });

  it('is free again at once when a key has silenced it', () => {
    say('moment', 'A long sentence about an event of no great interest to anybody.');
    vi.advanceTimersByTime(200);
    say('moment', 'The next one.');
    silenced();
    vi.advanceTimersByTime(200);
    expect(said().at(-1)).toBe('The next one.');
  });

  it('says by itself only so often what goes on all the time, and takes back what is not true any more', () => {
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
