// Network controls: delays and losses, partitions, single links and regions.
import { useState } from 'react';
import { ArrowRight, Link2, Scissors } from 'lucide-react';
import { formatAddress, nodeName, type NodeId } from '../../../base/index.ts';
import {
  formatStandingLoss,
  hasRegions,
  makeStandingLoss,
  type ConfigFieldName,
  type SimulationInput,
  type StandingLoss,
  type WorldConfig,
} from '../../../core/sim/index.ts';
import { suggestLongerTimeouts } from '../../../core/sim/config/deployments.ts';
import { describeStandingLosses } from '../../../core/view/describe-cluster.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { Button, ToolButton } from '../../kit/Button.tsx';
import { Select } from '../../kit/ChoiceControls.tsx';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { Section } from '../../kit/Panel.tsx';
import { sendSimInput, sendSimInputs } from '../../state/controls/actions.ts';
import { useLockReason } from '../../state/controls/locks.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { RegionEditor } from '../regions/RegionEditor.tsx';
import { applyRegionPreset } from '../regions/edits.ts';
import { APPLIES_IMMEDIATELY_HINT, FieldSections, LiveFields } from './FieldSections.tsx';
import { describeCutLinks, describePartitionQuorum, findPartitionSides, groupCutLinks } from './cuts.ts';
import { unsectionedFields } from './field-values.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import './controls.css';

const ANY = 'any';

/** Controls for cutting a link in one direction, and for a standing loss of one message type. */
function LinkFaultControls() {
  const frame = useRunState((s) => s.frame);
  const [ends, setEnds] = useState<readonly [string, string]>(['1', '2']);
  const [typeName, setTypeName] = useState(ANY);
  if (frame === null || frame.nodes.length < 2) return null;
  const { messageTypes, standingLosses } = frame;
  const type = messageTypes.find((t) => t === typeName);
  const nodes = frame.nodes.map((n) => ({ value: String(n.id), label: formatAddress(n.id) }));
  const options = type === undefined ? nodes : [{ value: ANY, label: 'any' }, ...nodes];
  const [from, to] = ends.every((end) => options.some((o) => o.value === end)) ? ends : ['1', '2'];
  // A link needs two different nodes, so choosing the same node for From and To swaps the two values.
  const setFrom = (end: string): void => setEnds([end, end === to && end !== ANY ? from : to]);
  const setTo = (end: string): void => setEnds([end === from && end !== ANY ? to : from, end]);
  const toNode = (end: string): NodeId | null => (end === ANY ? null : Number(end));
  const fault = type === undefined ? linkCut(Number(from), Number(to)) : typeLoss(makeStandingLoss(type, toNode(from), toNode(to)));
  const isActive = [...frame.cuts.map(([a, b]) => linkCut(a, b)), ...standingLosses.map(typeLoss)].some((f) => f.status === fault.status);
  const listed = [...groupCutLinks(frame.cuts).oneWay.map(([a, b]) => linkCut(a, b)), ...standingLosses.map(typeLoss)];
  return (
    <Section title="One link or one message type" note={APPLIES_IMMEDIATELY_HINT}>
      <Select
        label="Messages"
        value={type ?? ANY}
        options={[{ value: ANY, label: 'All types' }, ...messageTypes.map((t) => ({ value: t, label: t }))]}
        needs="editing"
        onChange={setTypeName}
      />
      <div className="kit-row controls-link">
        <Select bare label="From" value={from} options={options} needs="editing" onChange={setFrom} />
        <ArrowRight className="kit-icon" aria-label="to" />
        <Select bare label="To" value={to} options={options} needs="editing" onChange={setTo} />
        <Button
          size="sm"
          icon={isActive ? Link2 : Scissors}
          needs={fault.needs}
          onClick={() => void sendSimInput(isActive ? fault.end : fault.start)}
        >
          {isActive ? 'Heal' : type === undefined ? 'Cut' : 'Drop'}
        </Button>
      </div>
      <p className="kit-sentence">{fault.description}</p>
      {listed.length > 0 && (
        <ul className="controls-links">
          {listed.map(({ status, endLabel, end, needs }) => (
            <li key={status}>
              {status}
              <ToolButton icon={Link2} label={endLabel} needs={needs} onClick={() => void sendSimInput(end)} />
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}

interface LinkFault {
  readonly description: string;
  readonly status: string;
  readonly endLabel: string;
  readonly needs: 'partitions' | 'messages';
  readonly start: SimulationInput;
  readonly end: SimulationInput;
}

const linkCut = (from: NodeId, to: NodeId): LinkFault => ({
  description: `Messages from ${nodeName(from)} to ${nodeName(to)} are dropped. The opposite direction is not affected.`,
  status: `${nodeName(from)} → ${nodeName(to)} is cut`,
  endLabel: `Heal ${nodeName(from)} to ${nodeName(to)}`,
  needs: 'partitions',
  start: { kind: 'cut', from, to },
  end: { kind: 'mend', from, to },
});

const typeLoss = (loss: StandingLoss): LinkFault => ({
  description: `Drops every ${formatStandingLoss(loss)} until you heal it. Other messages are not affected.`,
  status: `Every ${formatStandingLoss(loss)} is dropped`,
  endLabel: `Stop dropping ${formatStandingLoss(loss)}`,
  needs: 'messages',
  start: { kind: 'drop-every', ...loss },
  end: { kind: 'stop-dropping', ...loss },
});

const REGION_FIELDS = ['regions', 'clientRegions', 'roundTrips'] as const;

/** Geographic region settings of the running simulation. Hidden if the run's engine does not support regions. */
function RegionControls() {
  const config = useRunState((s) => s.frame?.config);
  const nodes = useRunState((s) => s.frame?.nodes.length ?? 0);
  const lock = useLockReason(REGION_FIELDS);
  if (!config) return null;
  const set = (change: Partial<WorldConfig>): void => {
    const fields = (Object.keys(change) as ConfigFieldName[]).filter((field) => change[field] !== config[field]);
    void sendSimInputs(fields.map((field) => ({ kind: 'set', field, value: change[field]! })));
  };
  const longer = hasRegions(config) ? suggestLongerTimeouts(config) : {};
  return (
    <Section title="Regions" note={APPLIES_IMMEDIATELY_HINT}>
      <RegionEditor
        config={{ ...config, nodes }}
        disabled={lock !== undefined}
        title={lock}
        onPreset={(regions) => set(applyRegionPreset(config, regions))}
        onChange={set}
      />
      {Object.keys(longer).length > 0 && (
        <>
          <p className="kit-sentence">Some timeouts are too short for these distances, which can cause needless retries.</p>
          <Button needs={Object.keys(longer) as ConfigFieldName[]} onClick={() => set(longer)}>
            Increase timeouts
          </Button>
        </>
      )}
      <CommandButton command="compareLeaders" />
    </Section>
  );
}

export function NetworkControls() {
  return (
    <>
      <LiveFields title="Messages" fields={unsectionedFields('network', true)} />
      <PartitionControls />
      <LinkFaultControls />
      <RegionControls />
      <FieldSections group="network" live />
    </>
  );
}

/** Creates and heals a network partition. Clicking a node moves it to the other side, and each side shows whether it has a quorum. */
function PartitionControls() {
  const frame = useRunState((s) => s.frame);
  const [selected, setSelected] = useState<readonly NodeId[] | null>(null);
  if (frame === null) return null;
  const nodes = frame.nodes.map((n) => n.id);
  const secondSide = (selected ?? findPartitionSides(frame.cuts, nodes)?.at(-1) ?? []).filter((n) => nodes.includes(n));
  const firstSide = nodes.filter((n) => !secondSide.includes(n));
  const cuts = `${describeCutLinks(frame.cuts, nodes)} ${describeStandingLosses(frame)}`.trim();
  const leader = frame.leader?.node ?? null;
  const move = (n: NodeId): void =>
    setSelected(secondSide.includes(n) ? secondSide.filter((o) => o !== n) : [...secondSide, n].sort((a, b) => a - b));
  return (
    <Section title="Partition" setting="partition">
      <p className="kit-sentence">
        Select a node to move it to the other side, then press Partition the network. A partition drops all messages between the sides.
        {modeOf(frame.config).hasClients && ' Clients can still reach every node.'}
      </p>
      <div className="kit-stack controls-sides">
        <Side title="Side A" nodes={firstSide} frame={frame} onMove={move} />
        <Side title="Side B" nodes={secondSide} frame={frame} onMove={move} />
      </div>
      {modeOf(frame.config).hasLeader && (
        <div className="kit-actions controls-quick">
          <Button size="sm" needs="partitions" disabled={leader === null} onClick={() => leader !== null && setSelected([leader])}>
            Leader alone
          </Button>
          <Button size="sm" needs="partitions" onClick={() => setSelected(minorityWith(leader, nodes))}>
            Leader in the minority
          </Button>
        </div>
      )}
      <div className="kit-actions">
        <Button
          size="sm"
          icon={Scissors}
          variant="danger"
          needs="partitions"
          disabled={firstSide.length === 0 || secondSide.length === 0}
          onClick={() => void sendSimInput({ kind: 'partition', groups: [firstSide, secondSide] })}
        >
          Partition the network
        </Button>
        <CommandButton command="heal" label="Heal all" size="sm" icon={Link2} tooltip="Restore all links" />
      </div>
      <p className="kit-fine-print controls-now" data-cut={cuts !== '' || undefined}>
        {cuts === '' ? 'All links are up.' : cuts}
      </p>
    </Section>
  );
}

/** Returns the largest minority that includes the leader. */
function minorityWith(leader: NodeId | null, nodes: readonly NodeId[]): readonly NodeId[] {
  const size = Math.max(1, Math.ceil(nodes.length / 2) - 1);
  const order = leader === null ? nodes : [leader, ...nodes.filter((n) => n !== leader)];
  return order.slice(0, size).sort((a, b) => a - b);
}

interface SideProps {
  readonly title: string;
  readonly nodes: readonly NodeId[];
  readonly frame: Frame;
  readonly onMove: (node: NodeId) => void;
}

function Side({ title, nodes, frame, onMove }: SideProps) {
  const lock = useLockReason('partitions');
  const members = frame.members;
  return (
    <div className="kit-stack controls-side" role="group" aria-label={title}>
      <div className="controls-side-nodes">
        {nodes.map((n) => (
          <button
            key={n}
            type="button"
            className="controls-node"
            data-node={n}
            title={lock}
            disabled={lock !== undefined}
            onClick={() => onMove(n)}
            aria-label={`${formatAddress(n)}: move to the other side`}
          >
            {formatAddress(n)}
            {n === frame.leader?.node && <span className="controls-node-role"> leader</span>}
          </button>
        ))}
        {nodes.length === 0 && <span className="controls-side-empty">no nodes</span>}
      </div>
      <p>
        {nodes.length === 0
          ? title
          : describePartitionQuorum(nodes.filter((n) => members.includes(n)).length, members.length, frame.config)}
      </p>
    </div>
  );
}
