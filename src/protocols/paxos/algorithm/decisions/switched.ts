// Deliberate bugs: the decisions that rule switches replace. `switches.ts` describes each switch.
import { compareBallots, higherBallot, NO_BALLOT } from '../../../../consensus/index.ts';
import { highestChosenSlot } from '../log.ts';
import type { PaxosSettings } from '../settings.ts';
import type { PaxosRuleSwitch } from '../switches.ts';
import { BUILT_IN_DECISIONS } from './built-in.ts';
import type { Decisions } from './decisions.ts';

/** Each switch wraps the decisions so far, so that switches can be combined. */
const SWITCHED_DECISIONS: Partial<Record<PaxosRuleSwitch, (base: Decisions) => Partial<Decisions>>> = {
  'promise-before-sync': (base) => ({ answerPrepare: (...args) => ({ ...base.answerPrepare(...args), waitsForSync: false }) }),
  'vote-before-sync': (base) => ({ answerAccept: (...args) => ({ ...base.answerAccept(...args), waitsForSync: false }) }),
  'ignore-promise': (base) => ({
    answerAccept: (promised, vote, m, out) => ({
      ...base.answerAccept(NO_BALLOT, vote, m, out),
      promised: higherBallot(promised, m.ballot),
    }),
  }),
  'vote-keeps-promise': (base) => ({ answerAccept: (promised, ...args) => ({ ...base.answerAccept(promised, ...args), promised }) }),
  'count-old-promise': (base) => ({
    recordPromise: (node, c, from, m, out) => base.recordPromise(node, { ...c, ballot: m.ballot }, from, m, out),
  }),
  'skip-phase-1': () => ({ isElected: () => true }),
  'adopt-any-vote': (base) => ({
    mergeReport: (first, by, vote) => (first && compareBallots(vote.ballot, first.ballot) > 0 ? first : base.mergeReport(first, by, vote)),
  }),
  'own-value': (base) => ({
    valueToPropose: (slot, reported, wanted, out) => base.valueToPropose(slot, wanted === null ? reported : undefined, wanted, out),
  }),
  'believe-commit-index': () => ({ isMyVoteChosen: () => true }),
  'apply-past-gap': () => ({ applyThrough: (node) => Math.max(node.commitIndex, highestChosenSlot(node)) }),
  'no-dedup': () => ({ isDuplicate: () => false }),
  'forget-vote-ballot': (base) => ({
    restore(acceptor, records, out) {
      base.restore(acceptor, records, out);
      for (const r of records) if (r.type === 'vote') acceptor.log.setVote(r.slot, { ballot: acceptor.promised, entry: r.entry });
    },
  }),
};

export function makeSwitchedDecisions({ broken }: PaxosSettings): Decisions {
  let decisions = BUILT_IN_DECISIONS;
  for (const [name, replace] of Object.entries(SWITCHED_DECISIONS))
    if (broken.has(name as PaxosRuleSwitch)) decisions = { ...decisions, ...replace(decisions) };
  return decisions;
}
