// “In which slots does the new leader propose a no-op?” The question names the leader and the acceptors whose promises it receives.
import {
  formatNodeList,
  majorityOf,
  nodeName,
  perNotation,
  phrase,
  randomBetween,
  shuffled,
  type NodeId,
  type RandomStream,
  type Slot,
} from '../../../../../base/index.ts';
import type { TableEntry, TableRow } from '../../../../../core/table/log-table.ts';
import { defineTemplate, itemSetWhere, itemsIn, type ItemSet } from '../question-template.ts';
import type { QuestionDifficulty } from '../question.ts';
import { integersBetween, percentChance } from '../sampling.ts';
import { requiredValue, VALUE_NAMES, type PaxosTableSize } from './random-table.ts';
import { highestVote, NO_OP, votesIn } from './votes.ts';
import { describeVote, describeVotes, formatSlots, GAP_ASSUMPTIONS_MESSAGE, NO_LEADER_MESSAGE } from './wording.ts';

const SIZES: Readonly<Record<QuestionDifficulty, PaxosTableSize>> = {
  easy: { nodes: 3, slots: 5, ballots: 2 },
  medium: { nodes: 5, slots: 5, ballots: 2 },
  hard: { nodes: 5, slots: 5, ballots: 3 },
};

export const gapsTemplate = perNotation(() =>
  defineTemplate({
    form: 'subset',
    rule: `In each slot, a new leader proposes the value of the ${phrase('highest-ballot vote')} that its promises report, which may be a no-op. A slot without a reported ${phrase('vote:short')} is a gap if a later slot has one, and gets a no-op. The slots after that stay free for new commands.`,
    verdicts: { yes: 'No-op', no: 'Not a no-op' },
    misconceptions: {
      ownLog: {
        belief: 'A leader fills the gaps of its own log',
        correction: `The leader combines all of its promises. One reported ${phrase('vote:short')} may be chosen, so that slot is not a gap.`,
      },
      wholeTable: {
        belief: `A leader learns the ${phrase('votes')} of all acceptors`,
        correction: `The leader knows only what its promises report. It can propose a no-op although another acceptor has a command in that slot.`,
      },
      everyFreeSlot: {
        belief: 'Every free slot gets a no-op',
        correction: `A no-op lets the replicas apply later slots. After the last reported ${phrase('vote:short')}, no slot needs one.`,
      },
      commandWins: {
        belief: 'A reported command takes priority over a no-op',
        correction: `A no-op is a value like any other, and may be chosen. The higher ${phrase('ballot')} decides.`,
      },
    },
    recipes: {
      easy: [
        ['ownLog', 'wholeTable'],
        ['wholeTable', 'ownLog'],
      ],
      medium: [
        ['wholeTable', 'ownLog', 'everyFreeSlot'],
        ['ownLog', 'wholeTable', 'everyFreeSlot'],
      ],
      hard: [
        ['commandWins', 'ownLog', 'wholeTable'],
        ['wholeTable', 'ownLog', 'commandWins'],
      ],
    },
    draft(random, difficulty) {
      const size = SIZES[difficulty];
      const isHard = difficulty === 'hard';
      const rows = drawSparseRows(random, size, shuffled(random, VALUE_NAMES), isHard);
      const nodes = shuffled(random, integersBetween(1, size.nodes)).slice(0, majorityOf(size.nodes));
      const [leader, quorum] = [nodes[0]!, nodes.toSorted((a, b) => a - b)];
      const reports = quorum.map((node) => rows[node - 1]!);
      const slots = integersBetween(1, size.slots);
      const noOpsWith = (known: readonly TableRow[]): ItemSet => itemSetWhere(slots, (slot) => requiredValue(known, slot) === NO_OP);
      const unreported = itemSetWhere(slots, (slot) => votesIn(reports, slot).length === 0);
      const withNoOp = itemSetWhere(slots, (slot) => votesIn(rows, slot).some(({ value }) => value === NO_OP));
      const withCommand = itemSetWhere(slots, (slot) => votesIn(reports, slot).some(({ value }) => value !== NO_OP));
      const noOps = noOpsWith(reports);
      // Every question has a gap. A hard question also has a no-op that the leader does not adopt, so that spotting no-ops does not help.
      if (votesIn(rows, size.slots).length === 0 || (noOps & unreported) === 0 || (isHard && (withNoOp & ~noOps) === 0)) return null;
      // A single vote that another acceptor reports keeps the emptiest columns, or the leader's empty cells, from being the answer.
      const sparse = itemSetWhere(
        slots.slice(0, -1),
        (slot) => votesIn(rows, slot).length === 1 && rows[leader - 1]!.entries[slot - 1] === null,
      );
      if (!isHard && (sparse & withCommand) === 0) return null;
      return {
        setup: `${describeVotes(size.nodes)} ${NO_LEADER_MESSAGE} ${GAP_ASSUMPTIONS_MESSAGE}`,
        table: { protocol: 'multi-paxos', rows },
        prompt: `${nodeName(leader)} completes Phase 1 ${phrase('in:ballot')} a higher ${phrase('ballot')}. It receives promises from only ${formatNodeList(quorum)}. In which slots does it propose a no-op?`,
        listOf: 'slots',
        items: slots.map((slot) => ({
          label: `Slot ${slot}`,
          claim: { kind: 'noOp', slot, election: { leader, quorum } },
          explain: () => explainSlot(reports, quorum, slot),
        })),
        mistakes: {
          ownLog: noOpsWith([rows[leader - 1]!]),
          wholeTable: noOpsWith(rows),
          everyFreeSlot: noOps | unreported,
          commandWins: noOps & ~withCommand,
        },
        formatAnswer: (answer) => formatSlots(itemsIn(slots, answer)),
      };
    },
  }),
);

/** Plays ballots whose Accept messages are mostly lost. As in `drawPaxosTable`, no acceptor votes twice in a slot. */
function drawSparseRows(random: RandomStream, size: PaxosTableSize, unusedValues: string[], deliversNoOps: boolean): TableRow[] {
  const slots = integersBetween(1, size.slots);
  const rows = integersBetween(1, size.nodes).map(() => ({ promised: null, entries: slots.map((): TableEntry | null => null) }));
  let round = 0;
  for (let i = 0; i < size.ballots; i++) {
    const quorum = shuffled(random, rows).slice(0, majorityOf(size.nodes));
    round += randomBetween(random, 1, 2);
    const ballot = { round, node: rows.indexOf(quorum[0]!) + 1 };
    for (const [index, value] of slots.map((slot) => requiredValue(quorum, slot) ?? unusedValues.pop()!).entries()) {
      if (value === NO_OP ? !deliversNoOps : percentChance(random, i === 0 ? 20 : 60)) continue;
      const voters = shuffled(random, rows).slice(0, size.nodes > 3 && percentChance(random, 30) ? 2 : 1);
      for (const { entries } of voters) entries[index] ??= { ballot, value };
    }
  }
  return rows;
}

function explainSlot(reports: readonly TableRow[], quorum: readonly NodeId[], slot: Slot): string {
  const nodes = formatNodeList(quorum);
  const highest = highestVote(votesIn(reports, slot));
  if (highest !== undefined) return `The ${phrase('highest-ballot vote')} that ${nodes} report is ${describeVote(highest)}.`;
  const later = integersBetween(slot + 1, reports[0]!.entries.length).find((each) => votesIn(reports, each).length > 0);
  return later === undefined
    ? `${nodes} report no ${phrase('vote')} here or in a later slot, so the slot stays free.`
    : `${nodes} report no ${phrase('vote')} here, but do in slot ${later}, so the slot is a gap.`;
}
