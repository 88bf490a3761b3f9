// What-if dialog: the form that replays the run's actions with different settings.
import { ClipboardCopy, GitCompareArrows } from 'lucide-react';
import { useEffect } from 'react';
import { formatInteger } from '../../../../base/index.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Dialog } from '../../../../ui/kit/Dialog.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { OldRunPrompt } from '../../../../ui/panels/OldRunPrompt.tsx';
import { useRunState, isOldRun } from '../../../../ui/state/engine/run-state.ts';
import { copyWhatIfScenario, dismissWhatIfDialog, disposeWhatIf, openWhatIf, useWhatIf, startWhatIfComparison } from '../state/what-if.ts';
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
  const { error } = useWhatIf();
  useEffect(() => {
    void openWhatIf();
    return disposeWhatIf;
  }, []);
  return (
    <Dialog onClose={dismissWhatIfDialog} title="What if…" width="full" text={DIALOG_TEXT} actions={<SetupActions />}>
      <div className="what-if">
        <WhatIfForm />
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
        onClick={() => void copyWhatIfScenario()}
      >
        Copy as a scenario
      </Button>
      <Button variant="primary" icon={GitCompareArrows} disabled={busy || actions === null || unchanged} onClick={startWhatIfComparison}>
        {stage === 'comparing' ? 'Comparing…' : 'Compare'}
      </Button>
    </>
  );
}
