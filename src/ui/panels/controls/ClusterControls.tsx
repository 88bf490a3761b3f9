// Cluster controls: membership, settings that apply immediately, and settings that need a new simulation (size, election, seed, leases,
// disabled safety rules). All but membership are generated from `CONFIG_FIELDS`.
import { Hammer, Search, Play } from 'lucide-react';
import { useState } from 'react';
import {
  describeRuleSwitch,
  describeUnsafeQuorums,
  repliesBeforeSync,
  ruleSwitchesOf,
  type ConfigFieldName,
  type WorldConfig,
} from '../../../core/sim/index.ts';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { FeatureSlot } from '../../kit/FeatureSlot.tsx';
import { Section } from '../../kit/Panel.tsx';
import { openNewCluster } from '../../state/runs/open-run.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { Button } from '../../kit/Button.tsx';
import { ToggleSwitch } from '../../kit/ChoiceControls.tsx';
import { protocolHelpOf, modeOf, termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { applyDraftToConfig, clearConfigDraft, describeDraftChanges, setDraftRuleSwitch, useConfigDraft } from './world-draft.ts';
import { formatRuleName, unsectionedFields } from './field-values.ts';
import { DraftConfigField, FieldSections, LiveFields, REQUIRES_NEW_RUN_HINT, APPLIES_IMMEDIATELY_HINT } from './FieldSections.tsx';
import { MembershipControls } from './MembershipControls.tsx';
import { formatAddress } from '../../../base/index.ts';
import type { NodeViewModel } from '../../../core/view/frame.ts';
import { getCommand, runCommand } from '../../state/controls/commands.ts';
import type { CommandId } from '../../state/feature-registry.ts';
import './node-faults.css';
import { Dialog } from '../../kit/Dialog.tsx';
import { ErrorMessage } from '../../kit/Status.tsx';
import { isBrokenOnPurpose } from '../../../core/sim/config/unsafe-config.ts';
import { useMode } from '../../state/engine/run-mode.ts';
import { realWorldBugsOf } from '../../../protocols/real-world-bugs.ts';
import { formatRunTitleFromConfig } from '../../../core/scenario/default-title.ts';

/** Switches that disable safety rules, to show their purpose. They apply only to a new simulation, which is labeled as broken. */
function RuleSwitches() {
  const config = useRunState((s) => s.frame?.config);
  const draft = useConfigDraft();
  const [searched, setSearched] = useState<string | null>(null);
  if (config === undefined) return null;
  const running = config.switches;
  // Disabled rules apply to the next simulation, whose protocol may differ from the running one.
  const drafted = applyDraftToConfig(config, draft);
  const { protocol, switches: selected } = drafted;
  const added = selected.find((name) => !running.includes(name));
  const { family } = termsOf({ protocol });
  const realWorldBugs = realWorldBugsOf(drafted);
  return (
    <Section title="Break a rule" note={REQUIRES_NEW_RUN_HINT}>
      <p className="controls-warning">
        <Hammer className="kit-icon" aria-hidden />
        Each switch adds a bug that turns off a rule of {family}. The new run is not {family}, and can violate an invariant or stall.
      </p>
      {repliesBeforeSync(config) && (
        <p className="kit-sentence">The fsync policy under Disks already breaks a rule: {protocolHelpOf(config).earlyReplies}.</p>
      )}
      {added !== undefined && protocol === config.protocol && (
        <Button size="sm" icon={Search} aria-expanded={searched === added} onClick={() => setSearched(searched === added ? null : added)}>
          Find what “{formatRuleName(added)}” breaks in this run
        </Button>
      )}
      {added === searched && <FeatureSlot slot="BrokenLineResult" key={added} ruleSwitch={added} />}
      <div className="kit-stack-loose controls-switches">
        {ruleSwitchesOf(drafted).map((name) => (
          <ToggleSwitch
            key={name}
            setting={name}
            label={formatRuleName(name)}
            checked={selected.includes(name)}
            sentence={[describeRuleSwitch(drafted, name), selected.includes(name) && realWorldBugs[name]].filter(Boolean).join(' ')}
            note={
              running.includes(name) === selected.includes(name)
                ? running.includes(name)
                  ? 'active in this run'
                  : undefined
                : 'needs a new run'
            }
            needs="editing"
            onChange={(on) => setDraftRuleSwitch(name, on, running)}
          />
        ))}
      </div>
    </Section>
  );
}

/** The seed is last because it is meaningful only once the other settings are fixed. */
const SIZE_AND_ELECTION: readonly ConfigFieldName[] = [...unsectionedFields('cluster', false).filter((name) => name !== 'seed'), 'seed'];

export function ClusterControls() {
  const { hasLog, hasMembershipChanges } = useMode();
  return (
    <>
      <Section title="Protocol and cluster size" note={REQUIRES_NEW_RUN_HINT}>
        {SIZE_AND_ELECTION.map((name) => (
          <DraftConfigField key={name} name={name} />
        ))}
      </Section>
      <NodeFaults />
      {hasMembershipChanges && <MembershipControls />}
      <LiveFields title={hasLog ? 'Timeouts and window' : 'Timeouts'} fields={unsectionedFields('cluster', true)} />
      <FieldSections group="cluster" live={true} />
      <FieldSections group="cluster" live={false} />
      <NewWorldBar />
    </>
  );
}

export function RuleControls() {
  return (
    <>
      <RuleSwitches />
      <NewWorldBar />
    </>
  );
}

/** Crashes, restarts, isolates or pauses any node, or cuts the power to all nodes. */
function NodeFaults() {
  const frame = useRunState((s) => s.frame);
  if (frame === null) return null;
  return (
    <Section title="Node faults" setting="node-faults" note={APPLIES_IMMEDIATELY_HINT}>
      <ul className="kit-stack">
        {frame.nodes.map((node) => (
          <NodeRow key={node.id} node={node} isLeader={modeOf(frame.config).hasLeader && frame.leader?.node === node.id} />
        ))}
      </ul>
      <div className="kit-actions">
        <CommandButton command="heal" size="sm" />
        <CommandButton command="powerFailure" size="sm" variant="danger" />
      </div>
      <p className="kit-sentence">
        A crashed node loses its memory and unsynced writes. An isolated node keeps running, but cannot send or receive messages. A paused
        node loses nothing. In a power failure, every node crashes and restarts.
      </p>
    </Section>
  );
}

function NodeRow({ node, isLeader }: { readonly node: NodeViewModel; readonly isLeader: boolean }) {
  const name = formatAddress(node.id);
  const isRunning = node.status === 'up' || node.status === 'paused';
  const renderButton = (command: CommandId, enabled = true, label = getCommand(command).label) => (
    <Button
      size="sm"
      aria-label={`${label} ${name}`}
      needs={getCommand(command).needs}
      disabled={!enabled}
      onClick={() => runCommand(command, node.id)}
    >
      {label}
    </Button>
  );
  return (
    <li className="node-faults-row">
      <b translate="no">{name}</b>
      <span className="kit-fine-print">{isLeader && node.status === 'up' ? 'leader' : node.status}</span>
      {renderButton(node.status === 'crashed' ? 'restart' : 'crash')}
      {renderButton('isolate')}
      {renderButton('sleep', isRunning, node.status === 'paused' ? 'Resume' : 'Pause')}
    </li>
  );
}

/** Drawer footer that lists pending settings and starts a new simulation with them. Disabled safety rules need confirmation. */
function NewWorldBar() {
  const running = useRunState((s) => s.frame?.config ?? null);
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  const draft = useConfigDraft();
  const [confirming, setConfirming] = useState(false);
  const [error, setError] = useState('');
  if (running === null || readOnly) return null;
  const changes = describeDraftChanges(running, draft);
  if (changes.length === 0) return null;
  const config = applyDraftToConfig(running, draft);
  const broken = isBrokenOnPurpose(config);
  const begin = async (): Promise<void> => {
    setConfirming(false);
    // A seed or a preferred leader that the user has chosen decides the first election.
    const electsLeader = config.nodes !== running.nodes && config.seed === running.seed && config.preferredLeader === 0;
    const opened = await openNewCluster(formatRunTitleFromConfig(config), config, { isRequested: true, electsLeader });
    setError(opened.ok ? '' : opened.error);
    if (opened.ok) clearConfigDraft();
  };
  return (
    <div className="kit-stack controls-new" data-broken={broken || undefined} role="region" aria-label="New run">
      <p>
        <b>{broken ? 'New unsafe run' : 'New run'}</b>: {changes.join('; ')}. All other settings stay the same.{' '}
        {describeUnsafeQuorums(config)}
      </p>
      <ErrorMessage text={error} />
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
      {confirming && <ConfirmBrokenWorld config={config} onClose={() => setConfirming(false)} onBegin={() => void begin()} />}
    </div>
  );
}

interface ConfirmBrokenWorldProps {
  readonly config: WorldConfig;
  readonly onClose: () => void;
  readonly onBegin: () => void;
}

function ConfirmBrokenWorld({ config, onClose, onBegin }: ConfirmBrokenWorldProps) {
  return (
    <Dialog
      onClose={onClose}
      title={`Start a run that is not ${termsOf(config).family}?`}
      text="With a rule off, the cluster can lose or change what it has acknowledged. A banner names the rule, and Play pauses at the first violated invariant."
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
          <li key={name}>{describeRuleSwitch(config, name)}</li>
        ))}
        {repliesBeforeSync(config) && <li>Nodes reply before their records are on disk (fsync policy: {config.syncPolicy}).</li>}
        {describeUnsafeQuorums(config) !== null && <li>{describeUnsafeQuorums(config)}</li>}
      </ul>
    </Dialog>
  );
}
