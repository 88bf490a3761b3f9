import { describe, expect, it } from 'vitest';
import type { TimelineMarker } from '../../../core/narration/described-event.ts';
import { findLastRecovery } from './LastRecovery.tsx';

describe('findLastRecovery', () => {
  const mark = (event: number, kind: TimelineMarker['kind'], actor: number): TimelineMarker => ({
    event,
    kind,
    actor,
    at: event * 10,
    text: '',
  });
  const marks = [mark(5, 'restart', 2), mark(9, 'restart', 3), mark(20, 'power-failure', 0), mark(30, 'restart', 2)];
  it("returns the node's last restart or power failure before the given event", () => {
    expect(findLastRecovery(marks, 2, 31)?.event).toBe(30);
    expect(findLastRecovery(marks, 2, 30)?.event).toBe(20);
    expect(findLastRecovery(marks, 2, 20)?.event).toBe(5);
    expect(findLastRecovery(marks, 3, 9)).toBeUndefined();
  });
});
