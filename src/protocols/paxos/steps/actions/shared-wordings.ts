// Rewords the claims that Paxos for one value shares with Multi-Paxos, whose sentences mention a leader or a log.
import { formatWordList, nodeName, phrase, pluralize } from '../../../../base/index.ts';
import type { ClaimWordingOverrides } from '../../../../core/claims/claim.ts';
import {
  DISK_CLAIMS,
  describeKeptRecords,
  listMissingEntries,
  type LostRecords,
  type RecordSummary,
} from '../../../../core/claims/disk-claims.ts';
import { FAULT_CLAIMS } from '../../../../core/claims/fault-claims.ts';
import { nameBallot, nodesAndVerb, inBallot, type Vocabulary } from '../../../../core/claims/parts.ts';
import { nameEntry } from '../../../../core/claims/entry-names.ts';
import { RUN_CLAIMS } from '../../../../core/claims/run-claims.ts';
import { formatNodeNames } from '../../../../core/narration/narration-helpers.ts';

function nameRecords(records: RecordSummary, t: Vocabulary): string {
  const { promised, keepsPromise, keptEntries = [] } = records;
  return formatWordList([
    ...(promised === null ? [] : [`its ${keepsPromise ? 'repeated ' : ''}record of ${nameBallot(promised, t)}`]),
    ...listMissingEntries(records).map(({ entry }) => `its ${phrase('vote for:noun')} ${nameEntry(entry)}`),
    ...keptEntries.map(({ lostBallot }) => `its ${phrase('vote:counted')} ${inBallot(lostBallot!, t)}`),
  ]);
}

const SYNCED_LOSS_CLAUSE = 'including data that fsync had reported as durable';

function describeLoss(subject: string, lost: LostRecords, t: Vocabulary): string[] {
  const records = nameRecords(lost, t);
  return records === ''
    ? []
    : [
        `${subject} loses ${records}, ${lost.includesSynced ? SYNCED_LOSS_CLAUSE : 'which it had not synced'}${describeKeptRecords(lost, 'keeps', t)}.`,
      ];
}

export const SHARED_CLAIM_WORDINGS: ClaimWordingOverrides = {
  start: ({ nodes, members, election, write }) => ({
    label: 'Start',
    episode: 'Start',
    text: [
      `${pluralize(nodes, 'node uses', 'nodes use')} Paxos to choose one value.`,
      `That takes ${election === write ? `promises and then ${phrase('votes:counted')} from a quorum:` : `promises from ${election} and then ${phrase('votes:counted')} from`} ${write} of ${pluralize(members, 'acceptor')}.`,
    ],
  }),
  'initial-disks': ({ nodes, lastSlot }) => ({
    text: `${nodesAndVerb(nodes, 'has', 'have')} already ${lastSlot === 0 ? 'made a promise' : phrase('voted')}.`,
  }),
  // The outcome is the headline.
  summary: () => ({ label: 'Summary', episode: 'Summary', text: [] }),
  'went-on': (claim, t) => RUN_CLAIMS['went-on'].word({ ...claim, slot: null }, t),
  input(claim, t) {
    const { input } = claim;
    const wording = FAULT_CLAIMS.input.word(claim, t);
    return input.kind === 'damage'
      ? { ...wording, text: `Record ${input.lsn} on the disk of ${nodeName(input.node)} is corrupted.` }
      : wording;
  },
  crash(claim, t) {
    const wording = DISK_CLAIMS.crash.word({ ...claim, lostRecords: 0 }, t);
    return { ...wording, text: [wording.text, describeLoss('It', claim.lost, t)].flat() };
  },
  'records-lost': ({ nodes, lost }, t) => ({
    text:
      nodes.length === 1
        ? describeLoss(nodeName(nodes[0]!), lost, t)
        : `${formatNodeNames(nodes)} lose records${lost.includesSynced ? `, ${SYNCED_LOSS_CLAUSE}` : ' that they had not synced'}.`,
    nodes,
  }),
  'sync-retried': (claim, t) => ({
    ...DISK_CLAIMS['sync-retried'].word(claim, t),
    text: [
      `The fsync of ${nodeName(claim.node)} returns an error, and ${nodeName(claim.node)} tries again.`,
      `The second fsync reports success, but ${nameRecords(claim.records, t)} never reached the disk.`,
    ],
  }),
  restart: ({ node, isDamaged, wasProposer }) => ({
    label: 'Restart',
    episode: 'Recovery',
    text: isDamaged
      ? [`${nodeName(node)} has restarted, but cannot trust its disk.`, `It may have forgotten what it has sent, so it takes no part.`]
      : [
          `${nodeName(node)} has restarted from its disk.`,
          `It does not know ${wasProposer ? 'which value it wanted, or ' : ''}whether a value is chosen.`,
        ],
    nodes: [node],
  }),
};
