// Inspector view of a node's disk: synced rows, the sync in progress, messages waiting for it, and sync latency.
import { formatDuration, nodeName, pluralize, formatInteger, formatAddress } from '../../../base/index.ts';
import { setNodeSyncLatency } from '../../state/controls/actions.ts';
import type { WorldConfig } from '../../../core/sim/types.ts';
import { CONFIG_FIELDS } from '../../../core/sim/config/fields.ts';
import type { NodeViewModel } from '../../../core/view/frame.ts';
import { Section } from '../../kit/Panel.tsx';
import { Slider } from '../../kit/Slider.tsx';
import { InspectorActions, PropertyList, type PropertyEntry } from './PropertyList.tsx';
import { getDiskActions } from '../cluster/cluster-actions.ts';
import { ballotCssColor } from '../../../core/view/drawing/colors.ts';

const SYNC_RANGE = CONFIG_FIELDS.syncMicros.type === 'number' ? CONFIG_FIELDS.syncMicros : { min: 1, max: 5_000_000 };

export function DiskDetails({ node, config }: { readonly node: NodeViewModel; readonly config: WorldConfig }) {
  const { disk } = node;
  return (
    <Section title="Disk" note={`${pluralize(disk.written, 'record')}, ${formatInteger(disk.synced)} synced`}>
      <PropertyList entries={diskFacts(node)} />
      {disk.heldCount > 0 && <HeldMessages node={node} />}
      <InspectorActions label={`Actions on the disk of ${nodeName(node.id)}`} actions={getDiskActions(node)} />
      <Slider
        label="fsync latency"
        note={nodeName(node.id)}
        value={disk.syncMicros}
        min={SYNC_RANGE.min}
        max={SYNC_RANGE.max}
        scale="log"
        format={formatDuration}
        defaultValue={config.syncMicros}
        sentence="The time that fsync takes on this disk. Reset it to use the cluster default."
        needs="syncMicros"
        onCommit={(micros) => void setNodeSyncLatency(node.id, micros === config.syncMicros ? null : micros)}
      />
    </Section>
  );
}

function diskFacts({ disk, status }: NodeViewModel): PropertyEntry[] {
  const pending = disk.written - disk.synced;
  const faultFacts: PropertyEntry[] = [];
  if (disk.full === true) faultFacts.push(['Free space', <b key="f">none: writes fail</b>]);
  if (disk.failsNextSync) faultFacts.push(['Next fsync', <b key="n">will fail</b>]);
  if (disk.unwritten !== undefined) faultFacts.push(['Never written', <b key="u">{pluralize(disk.unwritten, 'record')}</b>]);
  if (disk.battery !== undefined) faultFacts.push(['Cache battery', disk.battery === 'works' ? 'working' : <b key="b">failed</b>]);
  if (status === 'crashed') return [...faultFacts, ['Lost in the crash', disk.lost === 0 ? 'nothing' : pluralize(disk.lost, 'record')]];
  const facts: PropertyEntry[] = [...faultFacts, ['Not synced yet', pending === 0 ? 'nothing' : pluralize(pending, 'record')]];
  if (disk.sync !== null)
    facts.push([
      'fsync in progress',
      `covers ${pluralize(disk.sync.covers - disk.synced, 'record')}, takes ${formatDuration(disk.sync.dueAt - disk.sync.began)}`,
    ]);
  return facts;
}

function HeldMessages({ node }: { readonly node: NodeViewModel }) {
  const { held, heldCount } = node.disk;
  return (
    <div className="inspector-held">
      <h4>Messages waiting for fsync</h4>
      <ul>
        {held.map((h, i) => (
          <li key={i} style={{ color: ballotCssColor(h.ballot) }}>
            {h.label} <span>to {formatAddress(h.to)}</span>
          </li>
        ))}
        {heldCount > held.length && <li>{heldCount - held.length} more</li>}
      </ul>
    </div>
  );
}
