// Fetches the steps of a recovery from the engine, one page at a time. Refetches when the branch changes, because event numbers are per
// branch.
import { useEffect, useState } from 'react';
import { sentenceOf } from '../../state/actions.ts';
import { engine } from '../../state/engine.ts';
import { useRunState } from '../../state/run-state.ts';
import type { Replies } from '../../../runtime/host/protocol.ts';

export const PAGE = 100;

export interface Story {
  readonly told: (Replies['recovery'] & { readonly from: number }) | null;
  readonly refusal: string;
}

/** Loads the page that contains `step`. The previous page is kept until the new one arrives. */
export function useRecovery(node: number, event: number, step: number): Story {
  const branch = useRunState((s) => s.run?.branches.find((b) => b.current)?.id ?? 0);
  const from = Math.floor(step / PAGE) * PAGE;
  const [story, setStory] = useState<Story>({ told: null, refusal: '' });
  useEffect(() => {
    let wanted = true;
    engine.request('recovery', { node, event, from, count: PAGE }).then(
      (told) => wanted && setStory({ told: { ...told, from }, refusal: '' }),
      (error: unknown) => wanted && setStory({ told: null, refusal: sentenceOf(error) }),
    );
    return () => {
      wanted = false;
    };
  }, [node, event, from, branch]);
  return story;
}

/** Returns the step that a navigation key moves to, or null for other keys. */
export function stepAfter(key: string, step: number, total: number): number | null {
  const moves: Readonly<Record<string, number>> = {
    ArrowDown: step + 1,
    ArrowRight: step + 1,
    ArrowUp: step - 1,
    ArrowLeft: step - 1,
    PageDown: step + 10,
    PageUp: step - 10,
    Home: 0,
    End: total - 1,
  };
  const to = moves[key];
  return to === undefined ? null : Math.max(0, Math.min(total - 1, to));
}
