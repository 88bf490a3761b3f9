import { describe, expect, it } from 'vitest';
import { shownNow } from './leaving.ts';
import { useRunState } from './run-state.ts';
import type { RunFrame } from '../../runtime/host/protocol.ts';

const run = { id: 'r', session: 's', branches: [{ id: 2, current: true }] } as unknown as RunFrame;

describe('what a page notes as it is left', () => {
  it('is how far a run that plays has come, and nothing of one that stands still or is in the past', () => {
    useRunState.setState({ run, live: true, playing: true });
    expect(shownNow()).toMatchObject({ session: 's', branch: 2 });
    // Stored as it stands: the time alone could be that of the next event as well.
    useRunState.setState({ playing: false });
    expect(shownNow()).toBeNull();
    useRunState.setState({ playing: true, live: false });
    expect(shownNow()).toBeNull();
  });
});
