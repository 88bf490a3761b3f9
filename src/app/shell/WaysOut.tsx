// Shown when opening a run is slow or fails: displays progress and recovery actions.
import { Download, Globe, RotateCcw, X } from 'lucide-react';
import { alone } from '../../ui/state/alone.ts';
import { saveStored, startFresh, stopOpening, tryAgain } from '../../features/runs/state/rescue.ts';
import { useRunState } from '../../ui/state/run-state.ts';
import { Button } from '../../ui/kit/Button.tsx';
import { Status } from '../../ui/kit/Status.tsx';
import { sayOpening } from '../../ui/panels/start/say-now.ts';
import './ways-out.css';

export function WaysOut() {
  const engine = useRunState((s) => s.engine);
  const opening = useRunState((s) => s.opening);
  const why = useRunState((s) => s.why);
  const title = engine === 'stopped' ? 'The run could not be opened' : 'The run is being opened';
  return (
    <section className="ways-out" aria-labelledby="ways-out" data-part="opening">
      <h2 id="ways-out">{title}</h2>
      <Status progress={opening !== null}>{opening !== null ? sayOpening(opening) : engine === 'stopped' ? sayWhy(why) : WAITING}</Status>
      {opening !== null && <progress aria-label="How far it is" value={opening.done} max={opening.total} />}
      {engine === 'ready' ? (
        <div className="ways-out-acts">
          <Button icon={X} onClick={() => void stopOpening()}>
            Stop opening it
          </Button>
        </div>
      ) : (
        <Ways />
      )}
    </section>
  );
}

const WAITING = 'This takes longer than usual. You can wait, or do one of these:';

const sayWhy = (why: string): string =>
  `${why === '' ? '' : `What is known: ${why.replace(/\.$/, '')}. `}${alone === null ? 'What was stored is untouched.' : ''}`;

function Ways() {
  return (
    <>
      <div className="ways-out-acts">
        {alone === null && (
          <Button icon={Download} onClick={() => void saveStored()}>
            Save the stored run
          </Button>
        )}
        <Button icon={Globe} onClick={() => void startFresh()}>
          Start a new run
        </Button>
        <Button icon={RotateCcw} onClick={() => void tryAgain()}>
          Try again
        </Button>
      </div>
      {alone === null && <p className="ways-out-note">A new run does not replace this one. You find both under My runs.</p>}
    </>
  );
}
