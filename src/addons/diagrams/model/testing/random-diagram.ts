// Makes random runs of Paxos as data, legal or with one mistake. It shares no code with the readers or the solvers.
import { majorityOf, pickRandom, randomBelow, randomBetween, shuffled, type RandomStream } from '../../../../base/index.ts';

/** Stands for the no-op. Other values are numbered from 1. */
export const NO_OP = 0;

export interface Vote {
  readonly slot: number;
  readonly ballot: number;
  readonly value: number;
}

export type DrawnMessage =
  | { readonly type: 'Prepare'; readonly ballot: number }
  | { readonly type: 'Promise'; readonly ballot: number; readonly votes: readonly Vote[] }
  | ({ readonly type: 'Accept' | 'Accepted' } & Vote);

export interface DrawnArrow {
  readonly from: number;
  readonly to: number;
  readonly message: DrawnMessage;
  readonly isLost: boolean;
}

const MISTAKES = ['own value', 'hidden vote', 'old ballot', 'broken promise'] as const;
type Mistake = (typeof MISTAKES)[number];

export interface RandomDiagram {
  /** The actors after the acceptors are separate proposers. */
  readonly acceptorCount: number;
  readonly hasSeparateProposers: boolean;
  /** 0 for Paxos for one value, whose votes have slot 1. */
  readonly slotCount: number;
  readonly arrows: readonly DrawnArrow[];
  readonly mistake: Mistake | null;
}

export const makeRandomDiagram = (random: RandomStream): RandomDiagram => new DiagramMaker(random).make();

class DiagramMaker {
  private readonly random: RandomStream;
  private readonly acceptors: readonly number[];
  private readonly hasSeparateProposers: boolean;
  private readonly slotCount: number;
  private readonly arrows: DrawnArrow[] = [];
  /** By acceptor: its last vote in each slot. */
  private readonly votes: Map<number, Vote>[];
  private mistake: Mistake | null = null;
  private valueCount = 0;

  constructor(random: RandomStream) {
    this.random = random;
    this.acceptors = [...Array(pickRandom(random, [3, 3, 4, 5])).keys()];
    this.hasSeparateProposers = this.tossCoin();
    this.slotCount = pickRandom(random, [0, 1, 1, 2, 3]);
    this.votes = this.acceptors.map(() => new Map<number, Vote>());
  }

  make(): RandomDiagram {
    const { random, acceptors, hasSeparateProposers, slotCount, arrows } = this;
    const leaders = hasSeparateProposers ? [0, 1, 2].map((i) => acceptors.length + i) : shuffled(random, acceptors);
    const ballotCount = randomBetween(random, 2, 3);
    const planned = this.tossCoin() ? pickRandom(random, MISTAKES) : null;
    // A server that only leads receives no request, and its name alone does not make it one of an even number of acceptors.
    const mayStartLate = hasSeparateProposers || acceptors.length % 2 === 1;
    const first = mayStartLate && randomBelow(random, 3) === 0 ? 2 : 1;
    // The diagram may begin after ballot 1, of which one vote is left.
    const earlierVoter = first === 2 ? acceptors.find((each) => each !== leaders[1])! : null;
    if (earlierVoter !== null) this.votes[earlierVoter]!.set(1, { slot: 1, ballot: 1, value: ++this.valueCount });
    for (let ballot = first; ballot <= ballotCount; ballot++)
      this.runBallot(ballot, leaders[ballot - 1]!, ballot === first ? earlierVoter : null, ballot === ballotCount ? planned : null);
    return { acceptorCount: acceptors.length, hasSeparateProposers, slotCount, arrows, mistake: this.mistake };
  }

  private tossCoin(): boolean {
    return randomBelow(this.random, 2) === 0;
  }

  private draw(from: number, to: number, message: DrawnMessage, isLost = false): void {
    if (from !== to) this.arrows.push({ from, to, message, isLost });
  }

  /** Exactly a majority promises, so the leader must use every promise. */
  private runBallot(ballot: number, leader: number, requiredVoter: number | null, planned: Mistake | null): void {
    const { acceptors, random } = this;
    const order = [leader, requiredVoter, ...shuffled(random, acceptors)].filter((each) => each !== null && acceptors.includes(each));
    const quorum = [...new Set(order as number[])].slice(0, majorityOf(acceptors.length));
    const votesOf = (acceptor: number): Vote[] => [...this.votes[acceptor]!.values()].sort((a, b) => a.slot - b.slot);
    const reported = quorum.flatMap(votesOf).sort((a, b) => b.ballot - a.ballot);
    const witness = quorum.find((each) => each !== leader && votesOf(each).some((vote) => vote.slot === 1 && this.hasReply(each, vote)));
    const highest = reported.find(({ slot }) => slot === 1);
    const hidesVote = planned === 'hidden vote' && witness !== undefined;
    if (hidesVote) this.mistake = planned;
    for (const to of acceptors) this.draw(leader, to, { type: 'Prepare', ballot }, !quorum.includes(to));
    for (const from of quorum)
      this.draw(from, leader, { type: 'Promise', ballot, votes: hidesVote && from === witness ? [] : votesOf(from) });
    const isReported = quorum.some((each) => each !== leader && this.votes[each]!.get(1) === highest);
    if (hidesVote || (planned === 'own value' && highest !== undefined && isReported)) {
      this.mistake = planned;
      return this.propose(leader, quorum, { slot: 1, ballot, value: ++this.valueCount });
    }
    if (planned === 'old ballot' && highest !== undefined && isReported) {
      this.mistake = planned;
      return this.propose(leader, quorum, highest);
    }
    for (let slot = 1; slot <= Math.max(1, this.slotCount); slot++) {
      const isGap = reported.some((vote) => vote.slot > slot);
      this.propose(leader, quorum, {
        slot,
        ballot,
        value: reported.find((vote) => vote.slot === slot)?.value ?? (isGap ? NO_OP : ++this.valueCount),
      });
    }
    if (planned === 'broken promise')
      this.breakPromise(
        quorum.filter((each) => each !== leader),
        ballot,
      );
  }

  private hasReply(acceptor: number, { slot, ballot }: Vote): boolean {
    return this.arrows.some(
      ({ from, message }) => from === acceptor && message.type === 'Accepted' && message.slot === slot && message.ballot === ballot,
    );
  }

  private propose(leader: number, quorum: readonly number[], vote: Vote): void {
    const voters = quorum.filter((each) => each === leader || randomBelow(this.random, 4) > 0);
    for (const to of this.acceptors) this.draw(leader, to, { ...vote, type: 'Accept' }, !voters.includes(to));
    const drawsReplies = this.tossCoin();
    for (const voter of voters) {
      this.votes[voter]!.set(vote.slot, vote);
      if (drawsReplies) this.draw(voter, leader, { ...vote, type: 'Accepted' });
    }
  }

  /** Sends a lost Accept of an earlier ballot again, to an acceptor that then confirms it. */
  private breakPromise(promisers: readonly number[], ballot: number): void {
    const lost = this.arrows.find(
      ({ to, message, isLost }) => isLost && message.type === 'Accept' && message.ballot < ballot && promisers.includes(to),
    );
    if (lost?.message.type !== 'Accept') return;
    this.mistake = 'broken promise';
    this.draw(lost.from, lost.to, lost.message);
    this.draw(lost.to, lost.from, { ...lost.message, type: 'Accepted' });
  }
}
