// What-if dialog: replays the run's actions with different settings. Shows the setup form first, then both runs compared.
import { ClipboardCopy, FolderOpen, GitCompareArrows, Link, SlidersHorizontal } from 'lucide-react';
import { useEffect, useRef, type KeyboardEvent } from 'react';
import { formatInteger } from '../../../../base/index.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Dialog } from '../../../../ui/kit/Dialog.tsx';
import { useLayoutMode, usePhoneLayout } from '../../../../ui/kit/layout-mode.ts';
import { Status } from '../../../../ui/kit/Status.tsx';
import { OldRunPrompt } from '../../../../ui/panels/OldRunPrompt.tsx';
import { useRunState, isOldRun } from '../../../../ui/state/engine/run-state.ts';
import { copyRunLink } from '../../../../ui/state/sharing/share.ts';
import { seekBothRuns, stepBothRuns, toggleDualPlayback, useDualPlayback } from '../state/dual-playback.ts';
import {
  dismissWhatIfDialog,
  disposeWhatIf,
  openWhatIf,
  useWhatIf,
  exportWhatIf,
  returnToWhatIfForm,
  startWhatIfComparison,
} from '../state/what-if.ts';
import { WhatIfComparison } from './WhatIfComparison.tsx';
import { WhatIfForm } from './WhatIfForm.tsx';
import './what-if.css';

const DIALOG_TEXT = 'Replays the actions of this run with other settings, and compares the two runs.';

export function WhatIfDialog() {
  if (useRunState(isOldRun))
    return (
      <Dialog onClose={dismissWhatIfDialog} title="What if…" text={DIALOG_TEXT}>
        <OldRunPrompt />
      </Dialog>
    );
  return <WhatIfDialogContent />;
}

function WhatIfDialogContent() {
  const { stage, result, error, change } = useWhatIf();
  useEffect(() => {
    void openWhatIf();
    return disposeWhatIf;
  }, []);
  const phone = useLayoutMode() === 'phone';
  const shape = usePhoneLayout();
  const ready = stage === 'ready' && result !== null;
  // The result starts with its verdict, however far the form was scrolled.
  const content = useRef<HTMLDivElement>(null);
  useEffect(() => void content.current?.parentElement?.scrollTo({ top: 0 }), [ready]);
  return (
    <Dialog
      onClose={dismissWhatIfDialog}
      title="What if…"
      width="full"
      text={ready ? undefined : DIALOG_TEXT}
      actions={ready ? <ResultActions /> : <SetupActions />}
    >
      <div
        ref={content}
        className="what-if"
        data-stage={stage}
        data-shape={ready && phone ? shape : undefined}
        onKeyDown={ready ? onKey : undefined}
      >
        {ready ? <WhatIfComparison result={result} change={change} /> : <WhatIfForm />}
        {error !== '' && (
          <p className="what-if-error" role="alert">
            {error}
          </p>
        )}
      </div>
    </Dialog>
  );
}

function SetupActions() {
  const { stage, progress, change, actions } = useWhatIf();
  const busy = stage === 'comparing' || stage === 'loading';
  const unchanged = Object.keys(change).length === 0;
  return (
    <>
      <Status progress className="what-if-progress">
        {busy && progress !== null && `${progress.label}: ${formatInteger(progress.events)} events`}
        {!busy && unchanged && 'Change a setting first.'}
      </Status>
      <Button
        icon={ClipboardCopy}
        disabled={busy || actions === null || actions.length === 0}
        tooltip="Copies the actions of this run as a scenario for the page or the command line"
        onClick={() => void exportWhatIf('scenario')}
      >
        Copy as a scenario
      </Button>
      <Button variant="primary" icon={GitCompareArrows} disabled={busy || actions === null || unchanged} onClick={startWhatIfComparison}>
        {stage === 'comparing' ? 'Comparing…' : 'Compare'}
      </Button>
    </>
  );
}

function ResultActions() {
  return (
    <>
      <Button icon={Link} tooltip="Copies a link that opens this comparison" onClick={() => void copyRunLink()}>
        Copy a link
      </Button>
      <Button
        icon={FolderOpen}
        tooltip="Opens the other run separately, so that you can change it"
        onClick={() => void exportWhatIf('trace')}
      >
        Open the other run
      </Button>
      <Button variant="primary" icon={SlidersHorizontal} onClick={returnToWhatIfForm}>
        Change settings
      </Button>
    </>
  );
}

/** Applies the page's playback keys to both runs, except keys that the focused control handles itself. */
function onKey(event: KeyboardEvent): void {
  const { target } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || !(target instanceof Element)) return;
  if (target.closest('input, [role=radio], [role=combobox]') !== null) return;
  const action = KEYS[event.key];
  if (action === undefined || (event.key === ' ' && target.closest('button, summary') !== null)) return;
  event.preventDefault();
  action();
}

const KEYS: Readonly<Record<string, () => void>> = {
  ' ': toggleDualPlayback,
  ArrowRight: () => stepBothRuns(1),
  ArrowLeft: () => stepBothRuns(-1),
  Home: () => seekBothRuns(0),
  End: () => seekBothRuns(useDualPlayback.getState().until),
};
