// The links beside a caption under load: zooming in on one write or out again, and the way past a limit that the run cannot change.
import { MAX_WINDOW } from '../../../core/sim/config/node-limits.ts';
import type { BoardFrame, BoardZoom } from '../../../core/view/board/board-frame.ts';
import { Button } from '../../kit/Button.tsx';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { requestOrShowError } from '../../state/controls/actions.ts';
import { assignedBookmark } from '../../state/lecture/bookmark-queries.ts';
import { engine } from '../../state/engine/engine-client.ts';
import { startPlayback } from '../../state/playback/playback.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { runScript } from '../../state/controls/scripts.ts';
import { isUnguided } from '../../state/playback/sequence-guide.ts';
import { findLockReason } from '../../state/controls/locks.ts';

const zoom = (to: BoardZoom): Promise<unknown> => requestOrShowError('Could not change the view', () => engine.request('zoom', { to }));

/** A write of the user's own has steps up to its reply. Where it would spoil a lesson or an assignment, the board only zooms in. */
async function followOneWrite(): Promise<void> {
  const state = useRunState.getState();
  if (!isUnguided() || findLockReason(state, 'commands') !== undefined || assignedBookmark(state.run) !== undefined) {
    await zoom('in');
    return;
  }
  await runScript('send');
  if (state.playing) await startPlayback();
}

export function LoadControls({ board }: { readonly board: BoardFrame }) {
  const isOut = board.zoom === 'out';
  const hasSmallWindow = board.recentStep?.claims.some(
    (claim) => claim.kind === 'load' && claim.report.limits.includes('window') && claim.setup.window < MAX_WINDOW,
  );
  return (
    <>
      {hasSmallWindow === true && isUnguided() && <CommandButton command="enlargeWindow" icon={undefined} variant="link" />}
      {board.zoom !== undefined && (
        <Button variant="link" onClick={() => void (isOut ? followOneWrite() : zoom('out'))}>
          {isOut ? 'Follow one write' : 'Zoom out'}
        </Button>
      )}
    </>
  );
}
