// The claims of a what-if verdict, and one function for the wording of each. `tools/search/claims/verdict-checks.ts` verifies them.
import {
  capitalize,
  formatAddress,
  formatDuration,
  formatInSlot,
  formatInteger,
  formatTime,
  phrase,
  pluralize,
  type Micros,
  type Terms,
} from '../../../../base/index.ts';
import type { CommandId, Operation } from '../../../../consensus/index.ts';
import { nameKey, nameOperation } from '../../../../core/claims/entry-names.ts';
import { describeHarm } from '../../../../core/claims/harm-claims.ts';
import { nameLimits } from '../../../../core/claims/load-causes.ts';
import { mapPair, type Pair } from '../../../../core/compare/comparison.ts';
import type { Harm } from '../../../../core/harm/harm.ts';
import type { LoadLimit } from '../../../../core/metrics/load/load-report.ts';
import { formatNodeNames } from '../../../../core/narration/narration-helpers.ts';
import type { Violation } from '../../../../core/sim/types.ts';
import { invariantNameOf } from '../../../../core/view/labels.ts';
import { describeSeedRepetitions, formatOneDecimal, type SeedRepetitions } from './seed-repetitions.ts';
import type { Rescue, WriteOutcome } from './write-outcomes.ts';

/** Of the `seeds` measured, `agreeing` differ in the same direction as the runs shown. */
interface SeedAgreement {
  readonly agreeing: number;
  readonly seeds: number;
}

interface MetricFields {
  sides: Pair<number>;
  /** Set if the test over other seeds does not confirm the difference. */
  unconfirmed?: SeedAgreement;
}

/** In `sides`, the first value belongs to the original run, and the second to the run with the change. */
interface ClaimFields {
  /** The error that ends a run early. */
  halt: { sides: Pair<string | null> };
  /** The first harm of each run. */
  harm: { sides: Pair<Harm | null> };
  violation: { sides: Pair<Violation | null> };
  /** The number of acknowledged writes that are lost. */
  'lost-writes': { sides: Pair<number> };
  write: { sides: Pair<WriteOutcome> };
  /** The latency of one of the user's commands. */
  command: MetricFields & { ids: Pair<CommandId>; operation: Operation };
  /** `limits` are those of the load reports at the end. */
  replies: MetricFields & { limits: Pair<readonly LoadLimit[]> };
  latency: MetricFields;
  silence: MetricFields;
  elections: MetricFields;
  messages: MetricFields;
  /** The replies of each run, and a typical latency. Neither the number of replies nor a compared latency differs notably. */
  similar: { sides: Pair<number>; latency: VerdictClaim<'command' | 'latency'> | null };
  seeds: { repetitions: SeedRepetitions };
  /** The other claims cover both runs up to this time. */
  span: { until: Micros };
}

export type VerdictClaimKind = keyof ClaimFields;
export type VerdictClaim<K extends VerdictClaimKind = VerdictClaimKind> = { [P in K]: { readonly kind: P } & Readonly<ClaimFields[P]> }[K];

export interface VerdictVocabulary {
  readonly terms: Pair<Terms>;
  /** If so, a sentence names each run by its protocol. */
  readonly changesOnlyProtocol: boolean;
}

/** Joins a clause for each run. The run with the change comes first, because the user has asked about it. */
function contrast([original, changed]: Pair<string>, { terms, changesOnlyProtocol }: VerdictVocabulary): string {
  if (original === changed) return `In both runs, ${changed}.`;
  const [without, withChange] = changesOnlyProtocol ? mapPair(terms, ({ title }) => `With ${title}`) : ['Without it', 'With the change'];
  return `${withChange}, ${changed}. ${without}, ${original}.`;
}

/** Names one quantity, as in "The median latency is 40 ms with the change, and 20 ms without it". Returns no period. */
function contrastValues(subject: string, [original, changed]: Pair<string>, { terms, changesOnlyProtocol }: VerdictVocabulary): string {
  if (original === changed) return `${subject} ${changed} in both runs`;
  const [without, withChange] = changesOnlyProtocol ? mapPair(terms, ({ title }) => `with ${title}`) : ['without it', 'with the change'];
  return `${subject} ${changed} ${withChange}, and ${original} ${without}`;
}

const countReplies = (count: number): string => (count === 0 ? 'no reply' : pluralize(count, 'reply', 'replies'));

const WORDINGS: { readonly [K in VerdictClaimKind]: (claim: VerdictClaim<K>, v: VerdictVocabulary) => string } = {
  halt: ({ sides }, v) =>
    `${contrast(
      mapPair(sides, (error) => (error === null ? 'the run reaches the end of the comparison' : 'an error stops the run')),
      v,
    )} ${sides[1] ?? sides[0]!}`,
  harm({ sides }, { terms, changesOnlyProtocol }) {
    const [original, changed] = mapPair(sides, (harm, side) => harm && describeHarm(harm, terms[side]));
    if (original === changed) return `In both runs: ${changed!}`;
    const [without, withChange] = changesOnlyProtocol
      ? mapPair(terms, ({ title }) => `with ${title}`)
      : ['without the change', 'with the change'];
    if (original === null || changed === null) return `Only ${changed === null ? without : withChange}: ${changed ?? original!}`;
    return `${capitalize(withChange)}: ${changed} ${capitalize(without)}: ${original}`;
  },
  violation: ({ sides }, v) =>
    contrast(
      mapPair(sides, (violation) => (violation === null ? 'all invariants hold' : `${invariantNameOf(violation.invariant)} is violated`)),
      v,
    ),
  'lost-writes': ({ sides }, v) =>
    contrast(
      mapPair(sides, (count) =>
        count === 0 ? 'no acknowledged write is lost' : `${pluralize(count, 'acknowledged write')} ${count === 1 ? 'is' : 'are'} lost`,
      ),
      v,
    ),
  write: ({ sides }, v) =>
    contrast(
      mapPair(sides, (write, side) => `${nameOperation(write.operation)} ${wordWriteOutcome(write, v.terms[side])}`),
      v,
    ),
  command: ({ operation, sides }, v) =>
    `${contrastValues(`Your ${operation.op === 'get' ? `read of ${nameKey(operation)}` : `write ${nameOperation(operation)}`} takes`, mapPair(sides, formatDuration), v)}.`,
  replies: ({ sides, limits: [original, changed] }, v) => {
    const counts = contrastValues('The clients get', mapPair(sides, countReplies), v);
    if (changed.length === 0) return `${counts}.`;
    const adverb = original.length === 0 ? undefined : original[0] === changed[0] ? 'still' : 'now';
    return `${counts}. ${v.changesOnlyProtocol ? `With ${v.terms[1].title}` : 'With the change'}, ${nameLimits(changed, v.terms[1], adverb)} at the end.`;
  },
  latency: ({ sides }, v) => `${contrastValues('The median latency is', mapPair(sides, formatDuration), v)}.`,
  silence: ({ sides }, v) => `${contrastValues('The longest pause between replies is', mapPair(sides, formatDuration), v)}.`,
  elections: ({ sides }, v) => `${contrastValues('The number of leaders elected is', mapPair(sides, formatInteger), v)}.`,
  messages: ({ sides }, v) =>
    `${contrastValues(
      'A command costs',
      mapPair(sides, (count) => `${formatOneDecimal(count)} messages`),
      v,
    )}.`,
  similar({ sides, latency }, v) {
    if (Math.max(...sides) === 0) return 'The change makes no difference to the clients: neither run has a reply.';
    const figures = latency === null ? `${contrastValues('They get', mapPair(sides, countReplies), v)}.` : wordVerdictClaim(latency, v);
    return `In these runs, the change makes little difference to the clients. ${figures}`;
  },
  seeds: ({ repetitions }) => describeSeedRepetitions(repetitions),
  span: ({ until }) => `These results cover both runs up to ${formatTime(until)} ms.`,
};

export function wordVerdictClaim<K extends VerdictClaimKind>(claim: VerdictClaim<K>, vocabulary: VerdictVocabulary): string {
  const text = WORDINGS[claim.kind](claim, vocabulary);
  const { unconfirmed } = claim as Partial<MetricFields>;
  if (unconfirmed === undefined) return text;
  return `${text} The difference has this direction with ${unconfirmed.agreeing} of ${unconfirmed.seeds} seeds, and may be due to chance.`;
}

/** Example: "is acknowledged and survives, because n3 reports its vote to n2, the new leader". */
function wordWriteOutcome(write: WriteOutcome, t: Terms): string {
  const { answeredAt, fate } = write;
  const isAnswered = answeredAt !== null;
  switch (fate.kind) {
    case 'kept':
      return wordKeptWrite(write);
    case 'retried':
      return `takes effect only because its client retries: its first entry, ${formatInSlot(fate.firstSlot, t)}, ${fate.isFirstLost ? 'is lost' : 'is not applied'}`;
    case 'diverged':
      return `${isAnswered ? 'is acknowledged, but takes effect' : 'gets no reply, and takes effect'} only on some nodes: another entry takes its place in the log of ${formatNodeNames(fate.replacedOn)}`;
    case 'lost':
      return `${isAnswered ? 'is acknowledged and lost' : 'is lost, and its client is still waiting'}: ${fate.isReplaced ? 'another entry takes its place in the log' : 'no node has a copy of it'}`;
    case 'open':
      return isAnswered ? 'is acknowledged, but no running node has executed it' : 'is still waiting for a reply';
  }
}

function wordKeptWrite({ answeredAt, rescue }: WriteOutcome): string {
  if (rescue === null) return answeredAt === null ? 'takes effect, but its client has no reply yet' : 'is acknowledged and kept';
  const reason = wordRescue(rescue);
  if (answeredAt === null) return `takes effect, ${reason}, but its client has no reply yet`;
  return answeredAt < rescue.at ? `is acknowledged and survives, ${reason}` : `survives, ${reason}, and is then acknowledged`;
}

function wordRescue({ leader, reporters }: Rescue): string {
  const others = reporters.filter((n) => n !== leader);
  if (others.length === 0) return `because ${formatAddress(leader)}, the new leader, has it in its log`;
  const reports = others.length === 1 ? `reports its ${phrase('vote')}` : `report their ${phrase('votes')}`;
  return `because ${formatNodeNames(others)} ${reports} to ${formatAddress(leader)}, the new leader`;
}
