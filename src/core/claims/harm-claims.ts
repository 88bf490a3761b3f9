// The claim that a run has done a harm. The board and a run's summary repeat its first sentence.
import { formatAddress, nodeName, USER_CLIENT_ID, type Slot } from '../../base/index.ts';
import { clientOfSession, type Command, type Operation } from '../../consensus/index.ts';
import type { Harm, HarmFields } from '../harm/harm.ts';
import { lasting, temporary, type ClaimRows } from './claim-row.ts';
import { nameCommand } from './client-claims.ts';
import { nameEntry, nameKey, nameOperation } from './entry-names.ts';
import { inSlots, joinClauses, nameBallot, nameSlots, nodesAndVerb, sentenceCase, type Vocabulary, type Wording } from './parts.ts';

export interface HarmClaims {
  /** The claim's event does this harm. For a second execution, `overwritten` is the last write to its key, if that is known and another one. */
  harm: { harm: Harm; overwritten?: Operation };
  /** An earlier event has done this harm. */
  'past-harm': { harm: Harm };
  /** The same as the harm, but for the present state. */
  diverged: HarmFields['diverged'];
}

const nameOwnedCommand = ({ session, operation }: Command): string => nameCommand({ client: clientOfSession(session), operation });

/** `x=1`, or `no x`. */
export const nameKeyState = (key: string, value: string | null): string =>
  value === null ? `no ${nameKey({ op: 'get', key })}` : nameOperation({ op: 'put', key, value });

function describeMissedWrite({ read, result, earlier, missedValue }: HarmFields['missed-write']): string {
  const client = clientOfSession(read.session);
  const reader = client === USER_CLIENT_ID ? 'You' : formatAddress(client);
  const contradiction =
    earlier.operation.op === 'get'
      ? `an earlier read had returned ${missedValue}`
      : `the write ${nameOperation(earlier.operation)} was acknowledged`;
  return `${reader} read ${nameKey(read.operation)} and got ${result.value ?? 'nothing'}, although ${contradiction}.`;
}

export function describeDivergence({ slot, key, groups }: HarmFields['diverged'], t: Vocabulary): string {
  const states = groups.map(({ nodes, value }) => `${nodesAndVerb(nodes, 'has', 'have')} ${nameKeyState(key, value)}`);
  return `The replicas disagree after ${nameSlots([slot], t)}: ${joinClauses(states)}.`;
}

function describeTwoChosen({ slot, first, second }: HarmFields['two-chosen'], t: Vocabulary): string {
  const [one, other] = [nameEntry(first.entry), nameEntry(second.entry)];
  const entries = one === other ? `${one} and another ${other}` : `${one} and ${other}`;
  const treated = first.declaredBy === null && second.declaredBy === null ? '' : 'treated as ';
  return `Both ${entries} have been ${treated}${t.choose.participle}${t.oneValue ? '' : ` ${inSlots([slot], t)}`}.`;
}

/** Returns one sentence that stays true for the rest of the run. */
export function describeHarm(harm: Harm, t: Vocabulary): string {
  switch (harm.kind) {
    case 'missed-write':
      return describeMissedWrite(harm);
    case 'diverged':
      return `The replicas had different states after ${nameSlots([harm.slot], t)}.`;
    case 'ran-twice':
      return sentenceCase(`${nameOwnedCommand(harm.command)} has run twice, ${inSlots(slotsOfHarm(harm), t)}.`);
    case 'two-chosen':
      return describeTwoChosen(harm, t);
    case 'two-leaders':
      return `Both ${nodeName(harm.nodes[0])} and ${nodeName(harm.nodes[1])} have become the leader of ${t.hidesBallots ? `one ${t.ballot.singular}` : nameBallot(harm.ballot, t)}.`;
  }
}

/** Returns the slots in which the log shows the harm. */
export const slotsOfHarm = (harm: Harm): Slot[] =>
  harm.kind === 'ran-twice' ? [...new Set([harm.first.slot, harm.second.slot])] : harm.kind === 'two-chosen' ? [harm.slot] : [];

function describeConsequences({ harm, overwritten }: HarmClaims['harm'], t: Vocabulary): string[] {
  switch (harm.kind) {
    case 'missed-write':
      return harm.isLost ? ['No running node has that write: it is lost.'] : [];
    case 'diverged':
      return ['They have applied the log equally far, so their states should be equal.'];
    case 'ran-twice':
      if (harm.second.result.ok === false) return ['It succeeded the first time, and now it fails.'];
      return overwritten === undefined ? [] : [`The second execution overwrites ${nameOperation(overwritten)}.`];
    case 'two-chosen':
      return [`The first decision, for ${nameEntry(harm.first.entry)}, should have been final.`];
    case 'two-leaders':
      return [`Each of them may append different entries in the same ${t.ballot.singular}.`];
  }
}

const HARM_LABELS = {
  'missed-write': 'Missed write',
  diverged: 'Disagreement',
  'ran-twice': 'Ran twice',
  'two-chosen': 'Two values',
  'two-leaders': 'Two leaders',
} as const;

function wordHarm(claim: HarmClaims['harm'], t: Vocabulary): Wording {
  const { harm } = claim;
  return {
    label: HARM_LABELS[harm.kind],
    text: [harm.kind === 'diverged' ? describeDivergence(harm, t) : describeHarm(harm, t), ...describeConsequences(claim, t)],
    nodes: harm.kind === 'diverged' ? harm.groups.flatMap(({ nodes }) => nodes) : harm.kind === 'two-leaders' ? harm.nodes : [],
    slots: slotsOfHarm(harm),
  };
}

export const HARM_CLAIMS = {
  harm: temporary('outcome', 'neutral', ({ harm }, now) => (harm.kind === 'diverged' ? now.nodes.map(now.applied) : null), wordHarm),
  'past-harm': lasting('reason', 'neutral', ({ harm }, t) => ({ text: describeHarm(harm, t), slots: slotsOfHarm(harm) })),
  diverged: temporary(
    'reason',
    'neutral',
    (_claim, now) => now.nodes.map(now.applied),
    (claim, t) => ({ text: describeDivergence(claim, t), nodes: claim.groups.flatMap(({ nodes }) => nodes) }),
  ),
} satisfies ClaimRows<HarmClaims>;
