// What-if dialog: replays the run's actions with different settings. Shows the setup form first, then both runs compared.
import { useEffect, type KeyboardEvent } from 'react';
import { ClipboardCopy, FolderOpen, GitCompareArrows, Link, SlidersHorizontal } from 'lucide-react';
import { copyLink } from '../../../ui/state/actions.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { seekBoth, stepBoth, toggleBoth, useTwoRuns } from '../state/two-runs.ts';
import { chooseAgain, closeWhatIf, compare, leaveWhatIf, openWhatIf, useWhatIf, write } from '../state/what-if.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { formatCount } from '../../../ui/kit/format.ts';
import { MoveToToday } from '../../../ui/panels/start/MoveToToday.tsx';
import { useLayoutMode, usePhoneShape } from '../../../ui/kit/layout-mode.ts';
import { Choices } from './Choices.tsx';
import { Compared } from './Compared.tsx';
import './what-if.css';

const ABOUT = 'The same story with another setting. What was done here is done there too, when the same is the case there.';

export function WhatIfDialog() {
  const earlier = useRunState((s) => s.earlierEngine);
  // The replay uses the current engine, so a legacy run must be migrated first.
  if (earlier !== null)
    return (
      <Dialog open onClose={leaveWhatIf} title="What if…" text={ABOUT}>
        <MoveToToday version={earlier} />
      </Dialog>
    );
  return <Whole />;
}

function Whole() {
  const { stage, frame, error, change } = useWhatIf();
  useEffect(() => {
    void openWhatIf();
    return closeWhatIf;
  }, []);
  const phone = useLayoutMode() === 'phone';
  const shape = usePhoneShape();
  const ready = stage === 'ready' && frame !== null;
  return (
    <Dialog
      open
      onClose={leaveWhatIf}
      title="What if…"
      width="full"
      text={ready ? undefined : ABOUT}
      actions={ready ? <After /> : <Before />}
    >
      <div className="what-if" data-stage={stage} data-shape={ready && phone ? shape : undefined} onKeyDown={ready ? onKey : undefined}>
        {ready ? <Compared frame={frame} change={change} /> : <Choices />}
        {error !== '' && (
          <p className="what-if-error" role="alert">
            {error}
          </p>
        )}
      </div>
    </Dialog>
  );
}

function Before() {
  const { stage, progress, change, story } = useWhatIf();
  const busy = stage === 'comparing' || stage === 'telling';
  const unchanged = Object.keys(change).length === 0;
  return (
    <>
      <Status progress className="what-if-progress">
        {busy && progress !== null && `${progress.says}: ${formatCount(progress.events)} events`}
        {!busy && unchanged && 'Change a setting first.'}
      </Status>
      <Button
        icon={ClipboardCopy}
        disabled={busy || story === null || story.length === 0}
        tooltip="What was done in this run as a text that runs again, here or on the command line"
        onClick={() => write('scenario')}
      >
        Copy as a scenario
      </Button>
      <Button look="primary" icon={GitCompareArrows} disabled={busy || story === null || unchanged} onClick={compare}>
        {stage === 'comparing' ? 'One moment' : 'Compare'}
      </Button>
    </>
  );
}

function After() {
  return (
    <>
      <Button icon={Link} tooltip="Opens the same comparison again" onClick={() => void copyLink()}>
        Copy a link
      </Button>
      <Button icon={FolderOpen} tooltip="As a run of its own, in which you can act" onClick={() => write('trace')}>
        Open the other run
      </Button>
      <Button look="primary" icon={SlidersHorizontal} onClick={chooseAgain}>
        Change something
      </Button>
    </>
  );
}

/** Applies the page's playback keys to both runs, except keys that the focused control handles itself. */
function onKey(event: KeyboardEvent): void {
  const { target } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || !(target instanceof Element)) return;
  if (target.closest('input, [role=radio], [role=combobox]') !== null) return;
  const act = KEYS[event.key];
  if (act === undefined || (event.key === ' ' && target.closest('button, summary') !== null)) return;
  event.preventDefault();
  act();
}

const KEYS: Readonly<Record<string, () => void>> = {
  ' ': toggleBoth,
  ArrowRight: () => stepBoth(1),
  ArrowLeft: () => stepBoth(-1),
  Home: () => seekBoth(0),
  End: () => seekBoth(useTwoRuns.getState().until),
};
