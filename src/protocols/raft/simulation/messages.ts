import { formatNodeList, type Slot } from '../../../base/index.ts';
import { raftTermToBallot, formatShortEntry, formatEntry, type ClientMessage } from '../../../consensus/index.ts';
import type { AppendEntries, RaftMessage } from '../algorithm/messages.ts';
import type { RaftSnapshot } from '../algorithm/snapshot.ts';
import {
  describeLogEntry,
  MAX_LISTED_ENTRIES,
  formatAndMoreSuffix,
  type MessageFields,
  type MessageTable,
} from '../../../core/sim/messages/spec.ts';
import { checkpointDetail, entriesDetail } from '../../../core/sim/messages/content.ts';

const upTo = (index: Slot): string => (index === 0 ? 'nothing yet' : `index ${index}`);
const entryAt = (index: Slot, term: number): string => (index === 0 ? 'none' : `index ${index}, term ${term}`);

/** Formats the entries of an AppendEntries: `4 x=1` for a single entry, `4–6` for several. */
const formatEntries = ({ prevIndex, entries }: AppendEntries): string =>
  entries.length === 1 ? `${prevIndex + 1} ${formatShortEntry(entries[0]!.entry)}` : `${prevIndex + 1}–${prevIndex + entries.length}`;

function entriesField({ prevIndex, entries }: AppendEntries): string {
  const listed = entries
    .slice(0, MAX_LISTED_ENTRIES)
    .map((e, i) => `index ${prevIndex + 1 + i}, term ${e.term}: ${describeLogEntry(e.entry)}`);
  return entries.length === 0 ? 'none (heartbeat)' : listed.join('; ') + formatAndMoreSuffix(entries.length);
}

const snapshotFields = ({ snapshot }: { readonly snapshot: RaftSnapshot }): MessageFields => [
  ['Up to', entryAt(snapshot.index, snapshot.term)],
  ['Members', formatNodeList(snapshot.configuration.members)],
  ['Size', `${snapshot.bytes} bytes`],
];

export const RAFT_MESSAGE_METADATA: MessageTable<Exclude<RaftMessage, ClientMessage>> = {
  RequestVote: {
    kind: 'phase1',
    startsElection: true,
    alias: { type: 'PreVote', applies: (m) => m.pre },
    name: (m) => `${m.pre ? 'Pre-vote request' : 'RequestVote'} for term ${m.term}`,
    line: (m) => `RequestVote t${m.term}${m.pre ? ' pre' : ''} last ${m.lastIndex} t${m.lastTerm}`,
    fields: (m) => [
      [m.pre ? 'Proposed term' : 'Term', String(m.term)],
      ['Last log entry', entryAt(m.lastIndex, m.lastTerm)],
    ],
  },
  Vote: {
    kind: 'phase1',
    isReply: true,
    alias: { type: 'PreVoteReply', applies: (m) => m.pre },
    name: (m) => `${m.pre ? 'Pre-vote reply' : 'Vote'} (${m.granted ? 'yes' : 'no'}) for term ${m.election}`,
    detail: (m) => ({ kind: 'answer', isGranted: m.granted }),
    line: (m) => `Vote t${m.election}${m.pre ? ' pre' : ''} ${m.granted ? 'yes' : 'no'}`,
    fields: (m) => [
      ['For term', String(m.election)],
      ['Answer', m.granted ? 'yes' : 'no'],
      ['Voter’s term', String(m.term)],
    ],
    ballot: (m) => raftTermToBallot(m.election),
  },
  TimeoutNow: {
    kind: 'phase1',
    line: (m) => `TimeoutNow t${m.term}`,
    fields: (m) => [['Term', String(m.term)]],
  },
  AppendEntries: {
    kind: 'phase2',
    isEmpty: (m) => m.entries.length === 0,
    alias: { type: 'Heartbeat', applies: (m) => m.entries.length === 0 },
    name: (m) => (m.entries.length === 0 ? `heartbeat (term ${m.term})` : `AppendEntries (${formatEntries(m)})`),
    detail: (m) =>
      entriesDetail(
        m.prevIndex + 1,
        m.entries.map(({ entry }) => entry),
      ),
    line: (m) =>
      `AppendEntries t${m.term} after ${m.prevIndex} t${m.prevTerm} [${m.entries.map((e) => `t${e.term} ${formatEntry(e.entry)}`).join(', ')}] commit ${m.commitIndex}`,
    fields: (m) => [
      ['Term', String(m.term)],
      ['Entries', entriesField(m)],
      ['Previous entry', entryAt(m.prevIndex, m.prevTerm)],
      ['Committed up to', upTo(m.commitIndex)],
    ],
    slot: (m) => (m.entries.length === 0 ? 0 : m.prevIndex + 1),
    entry: (m) => m.entries[0]?.entry,
  },
  AppendReply: {
    kind: 'phase2',
    isReply: true,
    isEmpty: (m) => m.match === 0 && m.refused === null,
    name: (m) => (m.match === 0 ? 'AppendReply' : `AppendReply for index ${m.match}`),
    detail: (m) => (m.refused === null ? null : { kind: 'mismatch', slot: m.refused.prevIndex }),
    line: (m) =>
      `AppendReply t${m.term}${m.match === 0 ? '' : ` match ${m.match}`}${m.refused === null ? '' : ` no match at ${m.refused.prevIndex}, try ${m.refused.hint}`}`,
    fields({ term, match, refused }) {
      const fields: MessageFields = [['Term', String(term)]];
      if (match > 0) fields.push(['Log matches on disk up to', upTo(match)]);
      if (refused !== null)
        fields.push(['No match at', upTo(refused.prevIndex)], ['Last entry that may match', entryAt(refused.hint, refused.hintTerm)]);
      return fields;
    },
    slot: (m) => m.match,
  },
  Appended: {
    kind: 'phase2',
    isReply: true,
    toSelf: true,
    line: (m) => `Appended ${m.index} t${m.term}`,
    fields: (m) => [['Own log on disk up to', upTo(m.index)]],
    slot: (m) => m.index,
  },
  InstallSnapshot: {
    kind: 'checkpoint',
    name: (m) => `InstallSnapshot (index ${m.snapshot.index})`,
    detail: (m) => checkpointDetail(m.snapshot),
    line: (m) => `InstallSnapshot t${m.term} ${m.snapshot.index} (${m.snapshot.bytes} bytes)`,
    fields: snapshotFields,
    slot: (m) => m.snapshot.index,
  },
  SnapshotSaved: {
    kind: 'checkpoint',
    toSelf: true,
    line: (m) => `SnapshotSaved ${m.snapshot.index}`,
    fields: snapshotFields,
    slot: (m) => m.snapshot.index,
  },
};
