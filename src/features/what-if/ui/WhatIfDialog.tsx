// What-if dialog: replays the run's actions with different settings. Shows the setup form first, then both runs compared.
import { ClipboardCopy, FolderOpen, GitCompareArrows, Link, SlidersHorizontal } from 'lucide-react';
import { useEffect, useState, type KeyboardEvent } from 'react';
import { formatInteger, formatTime } from '../../../base/index.ts';
import { configFieldLabel } from '../../../core/narration/describe-input.ts';
import type { ProtocolUiStrings } from '../../../core/narration/protocol-texts.ts';
import type { ConfigChange } from '../../../core/scenario/config-change.ts';
import type { ConfigFieldName } from '../../../core/sim/types.ts';
import { describeLeadership } from '../../../core/view/describe-cluster.ts';
import { DEFAULT_PROTOCOL, protocolUiTextsOf } from '../../../protocols/catalog.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { Segmented } from '../../../ui/kit/ChoiceControls.tsx';
import { clusterSizeCategory, useLayoutMode, usePhoneLayout } from '../../../ui/kit/layout-mode.ts';
import { TableHead, TextList } from '../../../ui/kit/Lists.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { TrafficBoard } from '../../../ui/panels/cluster/TrafficBoard.tsx';
import { formatFieldValue, formatRuleName } from '../../../ui/panels/controls/field-values.ts';
import { MigrateRunPrompt } from '../../../ui/panels/start/MigrateRunPrompt.tsx';
import { copyRunLink } from '../../../ui/state/actions.ts';
import { useFrozenEngine, useRunState } from '../../../ui/state/run-state.ts';
import type { WhatIfViewModel } from '../job/what-if.ts';
import { dualFrameSources, seekBothRuns, stepBothRuns, toggleDualPlayback, useDualPlayback } from '../state/dual-playback.ts';
import {
  dismissWhatIfDialog,
  disposeWhatIf,
  openWhatIf,
  useWhatIf,
  exportWhatIf,
  returnToWhatIfForm,
  startWhatIfComparison,
} from '../state/what-if.ts';
import { ComparisonTimeline } from './ComparisonTimeline.tsx';
import { WhatIfForm } from './WhatIfForm.tsx';
import './what-if.css';

const DIALOG_TEXT = 'Replays the actions of this run with other settings, and compares the two runs.';

export function WhatIfDialog() {
  const frozenEngine = useFrozenEngine();
  // The replay uses the current source, so a run of a frozen engine must be migrated first.
  if (frozenEngine !== null)
    return (
      <Dialog onClose={dismissWhatIfDialog} title="What if…" text={DIALOG_TEXT}>
        <MigrateRunPrompt version={frozenEngine} />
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
  return (
    <Dialog
      onClose={dismissWhatIfDialog}
      title="What if…"
      width="full"
      text={ready ? undefined : DIALOG_TEXT}
      actions={ready ? <ResultActions /> : <SetupActions />}
    >
      <div className="what-if" data-stage={stage} data-shape={ready && phone ? shape : undefined} onKeyDown={ready ? onKey : undefined}>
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
  const { stage, progress, change, script } = useWhatIf();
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
        disabled={busy || script === null || script.length === 0}
        tooltip="Copies the actions of this run as a scenario for the page or the command line"
        onClick={() => void exportWhatIf('scenario')}
      >
        Copy as a scenario
      </Button>
      <Button variant="primary" icon={GitCompareArrows} disabled={busy || script === null || unchanged} onClick={startWhatIfComparison}>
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

function WhatIfComparison({ result, change }: { readonly result: WhatIfViewModel; readonly change: ConfigChange }) {
  const protocol = useRunState((s) => s.frame?.config.protocol ?? DEFAULT_PROTOCOL);
  const texts = [protocolUiTextsOf({ protocol }), protocolUiTextsOf({ protocol: change.protocol ?? protocol })] as const;
  const thisRun = change.protocol === undefined ? 'This run' : `This run: ${texts[0].title}`;
  const [first, ...rest] = result.verdict;
  return (
    <>
      <Status as="div" className="kit-stack-tight what-if-verdict">
        <p className="what-if-lead">{first}</p>
        {rest.length > 0 && <TextList items={rest} />}
      </Status>
      <SideBySideClusters names={[thisRun, `What if: ${describeChange(change, texts[1])}`]} />
      <ComparisonTimeline result={result} texts={texts} />
      {result.seedTable !== null && <SeedResults table={result.seedTable} />}
      {result.caveats.length > 0 && (
        <details className="what-if-done">
          <summary>Implementation differences that can affect the result</summary>
          <TextList className="kit-stack-tight" items={result.caveats} />
        </details>
      )}
      <ActionTimesTable result={result} />
    </>
  );
}

/** Formats a change, as in `sync latency 20 ms, window 1`. */
function describeChange(change: ConfigChange, t: ProtocolUiStrings): string {
  return (Object.entries(change) as [keyof ConfigChange, unknown][])
    .map(([name, value]) => {
      if (name === 'switches')
        return change.switches!.length === 0 ? 'every rule is on' : `without “${change.switches!.map(formatRuleName).join('”, “')}”`;
      if (name === 'protocol') return protocolUiTextsOf({ protocol: change.protocol }).title;
      if (name === 'nodeSyncMicros') return 'different fsync latencies';
      return `${configFieldLabel(name, t).toLowerCase()} ${formatFieldValue(name as ConfigFieldName, value as string)}`;
    })
    .join(', ');
}

function SeedResults({ table: { title, rows, method } }: { readonly table: NonNullable<WhatIfViewModel['seedTable']> }) {
  return (
    <details className="what-if-done">
      <summary>{title}</summary>
      <table>
        <TableHead columns={['Metric', 'Without the change', 'With the change', 'Result']} />
        <tbody>
          {rows.map(([metric, ...cells]) => (
            <tr key={metric}>
              <th scope="row">{metric}</th>
              {cells.map((cell, i) => (
                <td key={i}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="kit-sentence">{method}</p>
    </details>
  );
}

function ActionTimesTable({ result }: { readonly result: WhatIfViewModel }) {
  const script = useWhatIf((s) => s.script) ?? [];
  if (script.length === 0) return null;
  return (
    <details className="what-if-done">
      <summary>Actions and their times in each run</summary>
      <table>
        <TableHead columns={['Action', 'This run', 'The other run']} />
        <tbody>
          {script.map((action, i) => (
            <tr key={i}>
              <th scope="row">{action.description}</th>
              <TimeCell outcome={action.at} />
              <TimeCell outcome={result.actions[i]} />
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  );
}

const TimeCell = ({ outcome }: { readonly outcome: WhatIfViewModel['actions'][number] | undefined }) =>
  typeof outcome === 'number' ? <td className="mono">{formatTime(outcome)} ms</td> : <td>{outcome ?? 'Not reached'}</td>;

// Shows two cluster diagrams or logs side by side, or one at a time on phones, at the same virtual time. Protocol-independent.
type Side = 0 | 1;
const RUN_NAMES = { '0': 'This run', '1': 'The other run' };

function SideBySideClusters({ names }: { readonly names: readonly [string, string] }) {
  const phone = useLayoutMode() === 'phone';
  const frames = useDualPlayback((s) => s.frames);
  const playing = useDualPlayback((s) => s.playing);
  const speed = useDualPlayback((s) => s.speed);
  const nodes = Math.max(...frames.map((f) => f?.nodes.length ?? 0));
  const [shown, setShown] = useState<Side>(1);
  const [showsLog, setShowsLog] = useState(false);
  const sides: readonly Side[] = phone ? [shown] : [0, 1];
  const logToggle = (
    <Button size="sm" variant="quiet" onClick={() => setShowsLog(!showsLog)}>
      {showsLog ? 'Show clusters' : 'Show logs'}
    </Button>
  );
  return (
    <>
      {phone && (
        <div className="two-clusters-choices">
          <Segmented label="Run to show" bare value={`${shown}`} options={RUN_NAMES} onChange={(side) => setShown(side === '0' ? 0 : 1)} />
          {logToggle}
        </div>
      )}
      <div className="two-clusters" data-nodes={clusterSizeCategory(nodes)}>
        {sides.map((side) => (
          <section key={side} className="two-clusters-one" aria-label={names[side]}>
            <header>
              <h3>{names[side]}</h3>
              {frames[side] !== null && <span>{describeLeadership(frames[side])}</span>}
              {!phone && logToggle}
            </header>
            {frames[side] !== null && (
              <TrafficBoard
                frame={frames[side]}
                {...{ playing, speed }}
                source={dualFrameSources[side]}
                view={showsLog ? 'log' : 'cluster'}
              />
            )}
          </section>
        ))}
      </div>
    </>
  );
}
