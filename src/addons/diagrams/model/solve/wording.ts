// Names the actors, ballots and messages of an example as its text does.
import { formatWordList, phrase } from '../../../../base/index.ts';
import type { ActorIndex, BallotIndex } from '../sequence.ts';
import type { Completion } from './completion.ts';
import { NO_BALLOT_INDEX, type Envelope, type Example, type ExampleBallot } from './example.ts';

interface Named extends Pick<Example, 'actors'> {
  readonly ballots: readonly Pick<ExampleBallot, 'label'>[];
}

export const nameActors = ({ actors }: Named, ...indexes: readonly ActorIndex[]): string =>
  formatWordList(indexes.toSorted((a, b) => a - b).map((actor) => actors[actor]!.name));

export const nameBallot = ({ ballots }: Named, ballot: BallotIndex): string => `${phrase('ballot')} ${ballots[ballot]!.label}`;

export const nameMessage = ({ ballots }: Named, { type, ballot }: Pick<Envelope, 'type' | 'ballot'>): string =>
  type === 'Decided' ? type : `${type}(${ballots[ballot]!.label})`;

const MAX_NAMED_LINES = 12;
const MAX_NAMED_REQUESTS = 6;

export function nameLines(lines: readonly number[]): string {
  const sorted = [...new Set(lines)].sort((a, b) => a - b);
  return `${sorted.length === 1 ? 'line' : 'lines'} ${formatWordList(sorted.map(String), MAX_NAMED_LINES)}`;
}

/** Returns, for example, `X in ballot 3`, `the value of ballot 3` or `no vote`. */
export function nameVote(completion: Completion, ballot: BallotIndex): string {
  if (ballot === NO_BALLOT_INDEX) return `no ${phrase('vote')}`;
  if (completion.openBallots.includes(ballot)) return `the value of ${nameBallot(completion, ballot)}`;
  return `${completion.ballots[ballot]!.value!} ${phrase('in:ballot')} ${nameBallot(completion, ballot)}`;
}

/** Each of the `requests` is a phrase such as `Prepare(1) from P1 to A2 after line 3`. */
export const describeRequestsToDraw = (requests: readonly string[]): string =>
  `Draw ${formatWordList(requests, MAX_NAMED_REQUESTS)}. If a request does not arrive, draw it as lost with “-x”.`;

export const describeProposalRule = (): string =>
  `A proposer must propose the value with the highest ${phrase('ballot')} among the ${phrase('votes')} that its promises report.`;

export const describeChoiceRule = (): string =>
  `A value is chosen when a majority ${phrase('votes for')} it ${phrase('in:ballot')} one ${phrase('ballot')}.`;

export const describeBorrowedBallot = (named: Named, proposer: ActorIndex, ballot: BallotIndex): string =>
  `${nameActors(named, proposer)} has no promises for ${nameBallot(named, ballot)}, which it knows only from a reported ${phrase('vote')}. A proposer adopts the value of such a ${phrase('vote')}, but sends it ${phrase('in:ballot')} its own ${phrase('ballot')}.`;
