import { describe, expect, it } from 'vitest';
import type { Frame } from '../core/view/frame.ts';
import type { RunFrame } from '../runtime/host/protocol.ts';
import { parseUrlFragment, slugifyTitle, formatPageTitle, getTraceParam, formatUrlFragment } from './url-sync.ts';

describe('URL fragment', () => {
  it('round-trips through formatting and parsing', () => {
    const states = [
      { world: 'the-leader-dies', event: 1204, now: false, embed: false },
      { world: 'a', event: 0, now: true, embed: true },
      { world: '', event: null, now: false, embed: false },
    ];
    for (const state of states) expect(parseUrlFragment(formatUrlFragment(state))).toEqual(state);
    expect(formatUrlFragment(states[0]!)).toBe('#world=the-leader-dies&event=1204');
    expect(formatUrlFragment(states[2]!)).toBe('');
  });
  it('ignores invalid values', () => {
    expect(parseUrlFragment('#event=-3').event).toBeNull();
    expect(parseUrlFragment('#event=1e9').event).toBeNull();
    expect(parseUrlFragment('#event=12345678901234567890').event).toBeNull();
    expect(parseUrlFragment('#nonsense')).toEqual({ world: '', event: null, now: false, embed: false });
    expect(parseUrlFragment('#world=<script>')).toEqual({ world: 'script', event: null, now: false, embed: false });
  });
  it('may contain a packed trace', () => {
    expect(getTraceParam('#trace=abc-_&event=7')).toBe('abc-_');
    expect(parseUrlFragment('#trace=abc-_&event=7').event).toBe(7);
    expect(getTraceParam('#world=a&event=7&now')).toBeNull();
  });
  it('converts a title to a slug', () => {
    expect(slugifyTitle('The leader dies with 3 slots open')).toBe('the-leader-dies-with-3-slots-open');
    expect(slugifyTitle('  Élan — “quoted”  ')).toBe('elan-quoted');
  });
});

describe('page title', () => {
  it('contains the run title, time and event', () => {
    const frame = { at: 412_386, event: 1204 } as Frame;
    const run = { title: 'The leader dies' } as RunFrame;
    expect(formatPageTitle({ frame, run })).toBe('The leader dies · 412.386 ms, event 1,204 · Synod');
    expect(formatPageTitle({ frame: null, run: null })).toBe('Synod');
  });
});
