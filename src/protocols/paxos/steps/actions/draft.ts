// A draft is the step that one action would have alone. Consecutive drafts of one group are merged into one step.
import { formatBallot, valueOfEntry, type Vote } from '../../../../consensus/index.ts';
import type { RuleFunctionName } from '../../../../consensus/rule-code.ts';
import type { ClaimKind, ModeClaim } from '../../../../core/claims/claim.ts';
import type { IdeaName } from '../../../../core/claims/ideas.ts';
import type { Flight } from '../../../../core/sim/types.ts';
import type { PaxosDecision } from '../../algorithm/effects.ts';
import type { MultiPaxos } from '../../simulation/multi-paxos.ts';
import { actionsOf, isAnswer } from './action.ts';

export type ModeClaims = readonly ModeClaim[];

export interface Draft {
  /** What happens, starting with the headline. A merged step keeps these claims. A draft without any gets no step. */
  readonly claims: ModeClaims;
  /** The resulting state. A merged step has only that of its last draft. */
  readonly state?: ModeClaims;
  /** The general explanations, which `addRemarks` supplies. */
  readonly remarks?: ModeClaims;
  readonly group?: string;
  /** Next passes over a detail once another step follows it. A detail does not split a group. */
  readonly isDetail?: boolean;
  /** Whether the step also tells the start of its attempt, even if other steps have come in between. */
  readonly continuesAttempt?: boolean;
  /** Of the drafts with one topic, only the first becomes a step, and those that set `repeatsTopic`. */
  readonly topic?: string;
  readonly repeatsTopic?: boolean;
  /** The functions of rule code whose calls in the event belong to the step. */
  readonly functions?: readonly RuleFunctionName[];
  /** Whether the step's text includes the first of those calls, if it is to this function. */
  readonly quotedFunction?: RuleFunctionName;
  /** The note that reports the action. A wrong call that precedes it gets its step first. */
  readonly note?: PaxosDecision;
}

export const groupOfVote = (name: string, { ballot, entry }: Vote): string => `${name} ${formatBallot(ballot)} ${valueOfEntry(entry)}`;

/** The fates of all copies of one request form one step. So do the losses of the replies to one node. */
export function groupOfMessage({ message, from, to }: Flight<MultiPaxos>): string {
  if (message.type === 'Accept' || message.type === 'Decided') return groupOfVote(`${message.type} from ${from}`, message);
  return message.type === 'Prepare' ? `Prepare ${formatBallot(message.ballot)}` : `${message.type} to ${to}`;
}

/** Returns one claim for the actions of both, or null if they cannot share a sentence. They belong to one group. */
function mergePair(a: ModeClaim, b: ModeClaim): ModeClaim | null {
  const events = [...a.events, ...b.events];
  if (a.kind === 'promises-made' && b.kind === a.kind)
    return { ...b, events, reports: [...a.reports, ...b.reports], messages: [...a.messages, ...b.messages] };
  if (a.kind === 'votes-cast' && b.kind === a.kind)
    return { ...b, events, nodes: [...a.nodes, ...b.nodes], messages: [...a.messages, ...b.messages] };
  if (a.kind === 'decision-learned' && b.kind === a.kind)
    return { ...b, events, learners: [...a.learners, ...b.learners], messages: [...a.messages, ...b.messages] };
  if (a.kind === 'requests-rejected' && b.kind === a.kind) return { ...b, events, rejections: [...a.rejections, ...b.rejections] };
  if (a.kind === 'messages-lost' && b.kind === a.kind) return { ...b, events, losses: [...a.losses, ...b.losses] };
  if (a.kind === 'deliveries-changed' && b.kind === a.kind) return { ...b, events, messages: [...a.messages, ...b.messages] };
  if (a.kind === 'reply-sync' && b.kind === a.kind && a.waits === b.waits) return { ...b, events, writers: [...a.writers, ...b.writers] };
  if (a.kind === 'request-answered' && b.kind === a.kind) return { ...b, events, answers: [...a.answers, ...b.answers] };
  if (a.kind === 'treated-as-chosen' && b.kind === a.kind) return { ...b, events, nodes: [...a.nodes, ...b.nodes] };
  if (a.kind === 'dropped' && b.kind === a.kind) return { ...b, events, messages: [...a.messages, ...b.messages] };
  return a.kind === 'rule-broken-again' && b.kind === a.kind ? a : null;
}

function mergeClaims(earlier: ModeClaims, later: ModeClaims): ModeClaims {
  const claims = [...earlier];
  for (const claim of later) {
    const i = claims.findIndex(({ kind }) => kind === claim.kind);
    const merged = i < 0 ? null : mergePair(claims[i]!, claim);
    if (merged === null) claims.push(claim);
    else claims[i] = merged;
  }
  return claims;
}

/** The claims of other kinds come first, in the order of their events. */
const SENTENCE_ORDER: readonly ClaimKind[] = [
  'requests-rejected',
  'promises-made',
  'votes-cast',
  'decision-learned',
  'broadcast',
  'attempt-ended',
  'messages-lost',
];

/** If the later event `isManual`, its action becomes the headline, so that the caption answers the user's click. */
export function mergeDrafts(earlier: Draft, later: Draft, isManual: boolean): Draft {
  const rankOf = ({ kind }: ModeClaim): number => (isManual && kind === later.claims[0]!.kind ? -1 : SENTENCE_ORDER.indexOf(kind));
  return {
    ...later,
    claims: mergeClaims(earlier.claims, later.claims).toSorted((a, b) => rankOf(a) - rankOf(b)),
    remarks: mergeClaims(earlier.remarks ?? [], later.remarks ?? []),
  };
}

const SYNC_IDEAS: readonly IdeaName[] = ['fsync', 'no-fsync', 'unsynced'];

/** Lists the claims in the order of their sentences. The remarks about a reply's fsync directly follow the acceptors' answers. */
export function listClaims({ claims, state = [], remarks = [] }: Draft): ModeClaims {
  const aboutSync = remarks.filter((x) => x.kind === 'reply-sync' || (x.kind === 'idea' && SYNC_IDEAS.includes(x.name)));
  const afterAnswers = claims.findLastIndex((x) => actionsOf(x).some(isAnswer)) + 1;
  return [...claims.toSpliced(afterAnswers, 0, ...aboutSync), ...state, ...remarks.filter((x) => !aboutSync.includes(x))];
}
