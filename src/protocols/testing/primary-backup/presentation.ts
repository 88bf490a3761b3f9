import type { Slot } from '../../../base/units.ts';
import { makeRoutineDescription } from '../../../core/narration/narration-helpers.ts';
import type { ProtocolPresentation } from '../../../core/trace/protocol-presentation.ts';
import type { SimNode } from '../../../core/sim/cluster/sim-node.ts';
import type { LogCellViewModel } from '../../../core/view/frame.ts';
import { EMPTY_CELL, makeLogCell, toBallotViewModel, toEntryRecord } from '../../../core/view/labels.ts';
import { formatEntry } from '../../../consensus/entry.ts';
import type { PrimaryBackupDecision } from './algorithm.ts';
import { PRIMARY_BACKUP_TERM, type PrimaryBackup } from './simulation.ts';

const ballot = toBallotViewModel(PRIMARY_BACKUP_TERM);

const formatNote = (n: PrimaryBackupDecision): string =>
  n.kind === 'copy' ? `stores index ${n.index}` : `applies ${formatEntry(n.entry)}`;

const row = ({ node }: SimNode<PrimaryBackup>, slots: readonly Slot[]): readonly LogCellViewModel[] =>
  slots.map((slot) => {
    const entry = node.log.entries[slot - 1];
    return entry === undefined ? EMPTY_CELL : makeLogCell(slot <= node.appliedIndex ? 'applied' : 'voted', entry, ballot);
  });

export const PRIMARY_BACKUP_PRESENTATION: ProtocolPresentation<PrimaryBackup> = {
  narrator: {
    notes: (notes, { record }) => notes.map((n) => makeRoutineDescription(`n${record.actor} ${formatNote(n)}.`, [])),
    delivered: (f) => makeRoutineDescription(`n${f.to} receives ${f.message.type}.`, []),
    sync: (h) => makeRoutineDescription(`n${h.node} syncs its disk.`, []),
    timer: (h) => makeRoutineDescription(`n${h.node} contacts the backups.`, []),
    timerCause: () => 'its replication timer',
    rulesFor: () => [],
  },
  view: {
    card(_world, n) {
      const { role, leader, commitIndex, appliedIndex } = n.node;
      return { role, ballot, promised: ballot, leader, commitIndex, appliedIndex, promises: null, timeout: null };
    },
    record: (r) => (r.type === 'copy' ? toEntryRecord(r.entry, ballot) : { kind: 'identity', label: 'identity', ballot: null }),
    recordContents: (r) => (r.type === 'copy' ? { stored: { slot: r.index, entry: r.entry, ballot: PRIMARY_BACKUP_TERM } } : {}),
    electorates: ({ node: { settings } }) => [{ members: settings.members, needed: settings.members.length }],
    extent: (world) => ({ last: world.node(1).node.log.last(), commitIndex: world.node(1).node.commitIndex, gaps: [], lacking: [] }),
    row,
    configurations: (world) => [{ from: 1, slot: 0, members: world.node(1).node.settings.members }],
    members: (world) => world.node(1).node.settings.members,
    wait: () => null,
  },
  formatNote,
  eventLines: { headerFields: () => ({ protocol: 'primary-backup' }), noteToLines: () => [] },
  makeItfModel: () => ({ types: {}, variables: () => ({}), encodeMessage: () => null }),
};
