// The story of Paxos for one value. A cluster decides only once, so each chapter is a built-in scenario with a cluster of its own.
import { nodeName, phrase } from '../../../base/index.ts';
import { nodesWithRole, ONE_VALUE_SLOT, valueOfEntry } from '../../../consensus/index.ts';
import type { Claim } from '../../claims/claim.ts';
import { nameEntry } from '../../claims/entry-names.ts';
import { explainBallot } from '../../claims/ideas.ts';
import type { Moment } from '../../history/moment.ts';
import { isUnsafeConfig, nodeStateReaderOf } from '../../sim/index.ts';
import type { Step } from '../../view/board/step.ts';
import type { StoryChapter } from '../../view/board/story-frame.ts';

type ChapterText = Pick<Step, 'headline' | 'sentences' | 'asserts'>;

export interface OneValueChapter extends Required<Pick<StoryChapter, 'title' | 'scenario'>> {
  readonly introduce: () => ChapterText;
  /** Replaces the text of a step that makes the chapter's point. It may state only what these steps establish. */
  readonly caption: (step: Step, earlier: readonly Step[]) => Partial<ChapterText> | null;
  /** Whether the chapter is over in this state. */
  readonly hasReachedGoal: (moment: Moment) => boolean;
  /** Returns null unless the claims of the earlier steps establish the conclusion. The user may have reached the goal in another way. */
  readonly conclude: (earlier: readonly Claim[]) => ChapterText | null;
}

interface ProposerState {
  readonly wanted: string | null;
  readonly decision: string | null;
  readonly round: number;
}

function readProposers({ world }: Moment): ProposerState[] {
  const reader = nodeStateReaderOf(world);
  return nodesWithRole(world.config, 'proposer').map((id) => {
    const { node } = world.node(id);
    const [wanted, decision] = [reader.wanted?.(node), reader.chosen(node, ONE_VALUE_SLOT)];
    return {
      wanted: wanted ? valueOfEntry(wanted) : null,
      decision: decision ? valueOfEntry(decision) : null,
      round: reader.promised(node).round,
    };
  });
}

const countSteps = (steps: readonly Step[], kind: Step['kind']): number =>
  steps.filter((step) => step.kind === kind && step.foldedInto === undefined).length;

/** Returns the claims that precede the choice of a value. */
const beforeChoice = (claims: readonly Claim[]): Claim[] =>
  claims.slice(
    0,
    Math.max(
      0,
      claims.findIndex(({ kind }) => kind === 'value-chosen'),
    ),
  );

const wantsMilk = (claim: Claim): boolean => claim.kind === 'attempt' && valueOfEntry(claim.wanted) === 'milk';

const isTeaChosenFirst = (claims: readonly Claim[]): boolean => beforeChoice(claims).length > 0 && !beforeChoice(claims).some(wantsMilk);

/** Whether the last proposer to give up before the choice has backed off, in a run without a fault that could explain the choice instead. */
function hasBackoffHelped(claims: readonly Claim[]): boolean {
  const before = beforeChoice(claims);
  const hasFault = before.some((c) => c.kind === 'crash' || c.kind === 'messages-lost' || (c.kind === 'input' && c.input.kind !== 'set'));
  return !hasFault && before.findLast((claim) => claim.kind === 'attempt-ended')?.retry?.isBackoff === true;
}

/** The first chapter explains each term at the first step that has it. */
function captionOnePhase({ kind, claims, sentences }: Step, earlier: readonly Step[]): Partial<ChapterText> | null {
  const claim = claims[0]!;
  if (claim.kind === 'violation' && claim.violation.invariant === 'I5')
    return {
      headline: 'One value is chosen, but a later attempt proposes another.',
      sentences: ['Paxos must never allow this, so Synod reports a violation.'],
    };
  if (countSteps(earlier, kind) > 0) return null;
  switch (claim.kind) {
    case 'attempt':
      return { sentences: [explainBallot(claim.ballot), `Accept asks each acceptor to ${phrase('vote for')} the value.`] };
    case 'value-selected':
      return claim.reports.length > 0
        ? null
        : { headline: `${nodeName(claim.node)} proposes its own value, ${nameEntry(claim.entry)}, without asking first.` };
    case 'votes-cast':
      return {
        sentences: [
          `Each ${phrase('vote:counted')} also counts as a promise to reject lower ${phrase('ballots')}.`,
          ...(claims.some((c) => c.kind === 'reply-sync' && c.waits)
            ? ['The reply, Accepted, waits until fsync makes it safe on disk.']
            : []),
        ],
      };
    case 'value-chosen':
      return claims.some((c) => c.kind === 'decisions-known' && c.decisions.length === 0)
        ? { sentences: [sentences[0]!, 'No running node knows it yet.'] }
        : null;
    case 'conflicting-choice':
      return { sentences: [`Each has been ${phrase('voted for')} by a quorum, which means enough acceptors to choose a value.`] };
    case 'decision-learned':
      return claims.some((c) => c.kind === 'broadcast') ? { sentences: [sentences[0]!, 'Its Decided message tells the others.'] } : null;
    default:
      return null;
  }
}

export const ONE_VALUE_CHAPTERS: readonly OneValueChapter[] = [
  {
    scenario: 'one-phase',
    title: 'One phase is not enough',
    introduce: () => ({
      headline: 'Tea or milk? The acceptors must choose exactly one value.',
      sentences: [
        `A value is chosen when a majority has ${phrase('voted for')} it in one attempt.`,
        'As a shortcut, the proposers offer values without asking first.',
      ],
    }),
    caption: captionOnePhase,
    hasReachedGoal: (moment) => {
      const first = moment.checks.chosen(ONE_VALUE_SLOT);
      return first !== undefined && valueOfEntry(first.entry) === 'tea' && readProposers(moment)[1]?.decision === 'milk';
    },
    conclude: () => ({
      asserts: 'two-values-chosen',
      headline: 'Two values were chosen, so one phase is not enough.',
      sentences: ['The second proposer could not know of the first value.', 'It must first ask the acceptors, which is called Phase 1.'],
    }),
  },
  {
    scenario: 'late-proposer',
    title: 'A late proposer',
    introduce: () => ({
      headline: 'The same proposers start again, now with both phases.',
      sentences: [`In Phase 1, a proposer asks a majority what they have ${phrase('voted for')}.`, 'Only in Phase 2 does it send a value.'],
    }),
    caption: ({ kind, sentences }, earlier) => {
      if (countSteps(earlier, kind) > 0) return null;
      if (kind === 'attempt')
        return {
          sentences: [`Prepare asks each acceptor for a promise to reject lower ${phrase('ballots')}, and for its ${phrase('vote')}.`],
        };
      return kind === 'promises-made'
        ? { sentences: [sentences[0]!, 'The promise keeps an older attempt from changing that answer later.'] }
        : null;
    },
    hasReachedGoal: (moment) =>
      !isUnsafeConfig(moment.world.config) && readProposers(moment).some(({ wanted, decision }) => wanted === 'milk' && decision === 'tea'),
    conclude: (earlier) =>
      !isTeaChosenFirst(earlier)
        ? null
        : {
            asserts: 'chosen-before-proposal',
            headline: 'The late proposer wanted milk, but tea stays chosen.',
            sentences: ['Any two majorities share an acceptor, so Phase 1 always finds a chosen value, and the proposer must adopt it.'],
          },
  },
  {
    scenario: 'livelock',
    title: 'A livelock',
    introduce: () => ({
      headline: 'Paxos never chooses two values. Does it always choose one?',
      sentences: [
        'Here the network delays Accepts.',
        `A rejected proposer tries a higher ${phrase('ballot')} at once, without the random wait called backoff.`,
      ],
    }),
    caption: ({ claims: [claim] }, earlier) => {
      const enablesBackoff =
        claim?.kind === 'input' && claim.input.kind === 'set' && claim.input.field === 'backoff' && claim.input.value === true;
      if (!enablesBackoff || countSteps(earlier, 'requests-rejected') < 2 || countSteps(earlier, 'value-chosen') > 0) return null;
      return {
        headline: 'The proposers could overtake each other forever. That is a livelock.',
        sentences: ['Backoff is now turned on: a rejected proposer waits a random time before it tries again.'],
      };
    },
    hasReachedGoal: (moment) =>
      moment.world.config.backoff && readProposers(moment).some(({ decision, round }) => decision !== null && round > 1),
    conclude: (earlier) =>
      !hasBackoffHelped(earlier)
        ? null
        : {
            asserts: 'backoff-helped',
            headline: 'With backoff, one proposer had time to finish.',
            sentences: ['A real service needs a log of many values.', 'Multi-Paxos lets one proposer run Phase 1 once for all of them.'],
          },
  },
];
