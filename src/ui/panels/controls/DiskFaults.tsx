// Disk faults for one node, each with its effect or the reason that it is unavailable.
import { useState } from 'react';
import { formatAddress, formatDuration, type NodeId } from '../../../base/index.ts';
import type { NodeViewModel } from '../../../core/view/frame.ts';
import type { EngineReplies } from '../../../runtime/host/protocol.ts';
import { Button } from '../../kit/Button.tsx';
import { Segmented, Select } from '../../kit/ChoiceControls.tsx';
import type { MenuAction } from '../../kit/Menu.tsx';
import { Section } from '../../kit/Panel.tsx';
import { sendSimInput } from '../../state/controls/actions.ts';
import { engine } from '../../state/engine/engine-client.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { useLatestReply } from '../../state/engine/use-reply.ts';
import { clusterActionForCommand, disableAction, failBattery, failSync, fillOrFreeDisk, loseDisk } from '../cluster/cluster-actions.ts';
import { APPLIES_IMMEDIATELY_HINT } from './FieldSections.tsx';

export function listDiskFaults(node: NodeViewModel): readonly MenuAction[] {
  const { id, status, disk } = node;
  const unsynced = disk.written - disk.synced || 'none';
  const crash = {
    ...clusterActionForCommand('crash', id, 'danger'),
    sentence: `The node loses its memory and some or all of its unsynced records (currently ${unsynced}).`,
  };
  const crashAtWrite = { ...clusterActionForCommand('crashWrite', id, 'danger'), label: 'Crash at a write' };
  return [
    fillOrFreeDisk(node),
    failSync(node),
    failBattery(node),
    status === 'crashed' ? clusterActionForCommand('restart', id, 'primary') : crash,
    status === 'up' ? crashAtWrite : disableAction(crashAtWrite, `${formatAddress(id)} is not running.`),
    loseDisk(node),
  ];
}

/** Builds a short label from a stored row's text, such as `9: vote in slot 7`. */
export function formatRecordLabel({ lsn, text }: { readonly lsn: number; readonly text: string }): string {
  const type = /"type":"(\w+)"/.exec(text)?.[1] ?? 'record';
  const slot = /"slot":(\d+)/.exec(text)?.[1];
  if (type === 'append') return `${lsn}: entry at index ${/"index":(\d+)/.exec(text)?.[1] ?? '?'}`;
  return `${lsn}: ${type}${slot === undefined ? '' : ` in slot ${slot}`}`;
}

export function DiskFaults() {
  const frame = useRunState((s) => s.frame);
  const [selected, setSelected] = useState<NodeId>(1);
  if (frame === null) return null;
  const node = frame.nodes.find((n) => n.id === selected) ?? frame.nodes[0]!;
  return (
    <Section title="Disk faults" setting="disk-faults" note={APPLIES_IMMEDIATELY_HINT}>
      <Segmented
        bare
        label="Node"
        value={String(node.id)}
        options={frame.nodes.map((n) => ({ value: String(n.id), label: formatAddress(n.id) }))}
        onChange={(v) => setSelected(Number(v))}
      />
      <ul className="kit-stack-loose controls-faults" aria-label={`Disk faults for ${formatAddress(node.id)}`}>
        <StallControl node={node} />
        {listDiskFaults(node).map((fault) => (
          <li key={fault.label}>
            <p>{fault.sentence}</p>
            <Button
              size="sm"
              variant={fault.look ?? 'plain'}
              needs={fault.needs}
              disabled={fault.disabled}
              onClick={() => void fault.run()}
            >
              {fault.label}
            </Button>
          </li>
        ))}
        <DamageControl key={node.id} node={node} />
      </ul>
    </Section>
  );
}

const STALL_OPTIONS_MICROS = [100_000, 500_000, 2_000_000];

function StallControl({ node }: { readonly node: NodeViewModel }) {
  const [micros, setMicros] = useState(STALL_OPTIONS_MICROS[1]!);
  const stall = (): void => void sendSimInput({ kind: 'stall', node: node.id, micros });
  return (
    <li data-wide>
      <p>Delays the current or next fsync by this time, along with the messages that wait for it.</p>
      <div className="kit-stack controls-fault-acts">
        <Select
          bare
          label="Stall duration"
          value={String(micros)}
          options={STALL_OPTIONS_MICROS.map((m) => ({ value: String(m), label: formatDuration(m) }))}
          needs="disks"
          onChange={(v) => setMicros(Number(v))}
        />
        <Button size="sm" needs="disks" disabled={node.status === 'crashed'} onClick={stall}>
          Stall fsync
        </Button>
      </div>
    </li>
  );
}

/** Number of most recent records that can be selected for corruption. */
const MAX_RECORD_OPTIONS = 24;

/** Rule D7: corrupts a record of a crashed node only, because a running node would not read the record again. */
function DamageControl({ node }: { readonly node: NodeViewModel }) {
  const down = node.status === 'crashed';
  const rows = useNewestRows(node, down);
  const [selected, setSelected] = useState<number | null>(null);
  const row = rows.find((r) => r.lsn === selected) ?? rows.at(-2) ?? rows.at(-1);
  return (
    <li data-wide={row !== undefined || undefined}>
      <p>
        {down
          ? 'Corrupts a stored record. On restart, the node detects the bad checksum and stays out of the cluster.'
          : 'Crash the node first to corrupt a record.'}
      </p>
      <div className="kit-stack controls-fault-acts">
        {row !== undefined && (
          <Select
            bare
            label="Record to corrupt"
            value={String(row.lsn)}
            options={rows.map((r) => ({ value: String(r.lsn), label: formatRecordLabel(r) }))}
            needs="disks"
            onChange={(v) => setSelected(Number(v))}
          />
        )}
        <Button
          size="sm"
          variant="danger"
          needs="disks"
          disabled={!down || row === undefined}
          onClick={() => row !== undefined && void sendSimInput({ kind: 'damage', node: node.id, lsn: row.lsn })}
        >
          Corrupt record
        </Button>
      </div>
    </li>
  );
}

function useNewestRows({ id, disk: { written } }: NodeViewModel, enabled: boolean): EngineReplies['stored-rows']['rows'] {
  const range = { node: id, from: Math.max(0, written - MAX_RECORD_OPTIONS), count: MAX_RECORD_OPTIONS };
  // Two moments can have the same number of rows, but different ones.
  const position = useRunState(({ frame, playing }) => (playing ? null : frame?.event));
  const { reply, error } = useLatestReply(`${id} ${written} ${enabled} ${position}`, async () =>
    enabled ? engine.request('stored-rows', range) : null,
  );
  // If the records fail to load, none can be selected, and the button that corrupts a record stays disabled.
  return enabled && error === '' ? (reply?.rows ?? []) : [];
}
