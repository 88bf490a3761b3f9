// Drawer footer that lists pending settings and starts a new simulation with them. Disabled safety rules need confirmation.
import { useState } from 'react';
import { Hammer, Play } from 'lucide-react';
import { repliesBeforeSync, isUnsafeConfig, type WorldConfig } from '../../../core/sim/config.ts';
import { describeUnsafeQuorums } from '../../../core/sim/quorums.ts';
import { describeRuleSwitch } from '../../../core/sim/switches.ts';
import { openNewCluster } from '../../state/actions.ts';
import { useRunState } from '../../state/run-state.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import { clearConfigDraft, describeDraftChanges, applyDraftToConfig, useConfigDraft, formatRunTitleFromConfig } from './world-draft.ts';

export function NewWorldBar() {
  const running = useRunState((s) => s.frame?.config ?? null);
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  const draft = useConfigDraft();
  const [confirming, setConfirming] = useState(false);
  const [error, setError] = useState('');
  if (running === null || readOnly) return null;
  const changes = describeDraftChanges(running, draft);
  if (changes.length === 0) return null;
  const config = applyDraftToConfig(running, draft);
  const broken = isUnsafeConfig(config);
  const begin = async (): Promise<void> => {
    setConfirming(false);
    const opened = await openNewCluster(formatRunTitleFromConfig(config), config);
    setError(opened.ok ? '' : opened.error);
    if (opened.ok) clearConfigDraft();
  };
  return (
    <div className="kit-stack controls-new" data-broken={broken || undefined} role="region" aria-label="New run">
      <p>
        <b>{broken ? 'New unsafe run' : 'New run'}</b>: {changes.join('; ')}. All other settings stay the same.{' '}
        {describeUnsafeQuorums(config)}
      </p>
      {error !== '' && (
        <p className="kit-sentence" role="alert">
          {error}
        </p>
      )}
      <div className="controls-new-acts">
        <Button size="sm" variant="quiet" onClick={clearConfigDraft}>
          Discard
        </Button>
        <Button
          size="sm"
          variant={broken ? 'danger' : 'primary'}
          icon={broken ? Hammer : Play}
          onClick={() => (broken ? setConfirming(true) : void begin())}
        >
          {broken ? 'Start the unsafe run' : 'Start the new run'}
        </Button>
      </div>
      <ConfirmBrokenWorld open={confirming} config={config} onClose={() => setConfirming(false)} onBegin={() => void begin()} />
    </div>
  );
}

interface ConfirmBrokenWorldProps {
  readonly open: boolean;
  readonly config: WorldConfig;
  readonly onClose: () => void;
  readonly onBegin: () => void;
}

function ConfirmBrokenWorld({ open, config, onClose, onBegin }: ConfirmBrokenWorldProps) {
  return (
    <Dialog
      open={open}
      onClose={onClose}
      title={`Start a run that is not ${protocolUiTextsOf(config).family}?`}
      text="With a rule off, the cluster can lose or change what it has acknowledged. A banner marks the run as broken, and the run stops at the first violated invariant."
      actions={
        <>
          <Button onClick={onClose}>Keep the current run</Button>
          <Button variant="danger" icon={Hammer} onClick={onBegin}>
            Start anyway
          </Button>
        </>
      }
    >
      <ul className="kit-stack controls-off">
        {config.switches.map((name) => (
          <li key={name}>{describeRuleSwitch(config.protocol, name)}</li>
        ))}
        {repliesBeforeSync(config) && <li>Nodes reply before their records are on disk (fsync policy: {config.syncPolicy}).</li>}
        {describeUnsafeQuorums(config) !== null && <li>{describeUnsafeQuorums(config)}</li>}
      </ul>
    </Dialog>
  );
}
