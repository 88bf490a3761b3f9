// Makes a random legal run in which requests overtake each other. It draws each request where it is sent, and each reply at once.
import { pickRandom, randomBelow, type RandomStream } from '../../../../base/index.ts';

const ACCEPTORS = ['A1', 'A2', 'A3'];
const MAJORITY = 2;

interface Vote {
  readonly ballot: number;
  readonly value: string;
}

interface Request {
  readonly to: string;
  /** The index of its arrow among the lines. */
  readonly lineIndex: number;
  readonly ballot: number;
  /** Absent in a Prepare. */
  readonly proposal?: { readonly slot: number; readonly value: string };
}

interface OvertakingRun {
  readonly text: string;
  /** By slot. */
  readonly chosen: ReadonlyMap<number, string>;
}

/** With one slot, the run is one of Paxos for one value. */
export const makeOvertakingRun = (random: RandomStream, slots: readonly number[]): OvertakingRun => new RunMaker(slots).make(random);

class RunMaker {
  private readonly slots: readonly number[];
  private readonly lines: string[] = [];
  private readonly inFlight: Request[] = [];
  private readonly promised = new Map<string, number>();
  /** By acceptor, then by slot. */
  private readonly votes = new Map(ACCEPTORS.map((name) => [name, new Map<number, Vote>()]));
  /** By ballot: the votes that each Promise has reported. */
  private readonly reports = new Map<number, ReadonlyMap<number, Vote>[]>();
  private readonly granted: Request[] = [];
  private readonly chosen = new Map<number, string>();

  constructor(slots: readonly number[]) {
    this.slots = slots;
  }

  make(random: RandomStream): OvertakingRun {
    const ballots = pickRandom(random, [
      [1, 2],
      [2, 1],
      [1, 2, 3],
      [1, 3, 2],
    ]);
    while (ballots.length + this.inFlight.length > 0) {
      const starts = ballots.length > 0 && (this.inFlight.length === 0 || randomBelow(random, 4) === 0);
      if (starts) this.send({ ballot: ballots.shift()! });
      else this.deliver(this.inFlight.splice(randomBelow(random, this.inFlight.length), 1)[0]!);
    }
    return { text: this.lines.join('\n'), chosen: this.chosen };
  }

  private nameSlot(slot: number | undefined): string {
    return slot === undefined || this.slots.length === 1 ? '' : `, slot=${slot}`;
  }

  private send({ ballot, proposal }: Omit<Request, 'to' | 'lineIndex'>): void {
    const label = proposal ? `Accept(${ballot}${this.nameSlot(proposal.slot)}, ${proposal.value})` : `Prepare(${ballot})`;
    for (const to of ACCEPTORS) {
      this.inFlight.push({ to, lineIndex: this.lines.length, ballot, ...(proposal && { proposal }) });
      this.lines.push(`P${ballot} -> ${to}: ${label}`);
    }
  }

  private deliver(request: Request): void {
    const { to, ballot, proposal, lineIndex } = request;
    const reply = (label: string): void => void this.lines.push(`${to} -> P${ballot}: ${label}`);
    const [promised = 0, votes] = [this.promised.get(to), this.votes.get(to)!];
    // A Reject does not name its phase, so a Prepare that is rejected in Phase 2 is drawn as lost, and no Accept overtakes its own Prepare.
    if (ballot < promised && proposal === undefined && (this.reports.get(ballot)?.length ?? 0) >= MAJORITY) {
      this.lines[lineIndex] = this.lines[lineIndex]!.replace('->', '-x');
      return;
    }
    if (proposal !== undefined && this.inFlight.some((other) => other.to === to && other.ballot === ballot && !other.proposal))
      return void this.inFlight.push(request);
    if (ballot < promised) return reply(`Reject(${ballot}${this.nameSlot(proposal?.slot)}, promised=${promised})`);
    this.promised.set(to, ballot);
    if (proposal === undefined) {
      const reported = [...votes].map(
        ([slot, vote]) => `${this.slots.length === 1 ? 'accepted=' : `slot ${slot}: `}(${vote.ballot}, ${vote.value})`,
      );
      reply(`Promise(${ballot}, ${reported.join(', ') || 'none'})`);
      return this.countPromise(ballot, new Map(votes));
    }
    votes.set(proposal.slot, { ballot, value: proposal.value });
    reply(`Accepted(${ballot}${this.nameSlot(proposal.slot)})`);
    this.granted.push(request);
    if (this.granted.filter((other) => other.proposal === proposal).length >= MAJORITY) this.chosen.set(proposal.slot, proposal.value);
  }

  private countPromise(ballot: number, report: ReadonlyMap<number, Vote>): void {
    const reports = [...(this.reports.get(ballot) ?? []), report];
    this.reports.set(ballot, reports);
    if (reports.length !== MAJORITY) return;
    for (const slot of this.slots) {
      const [highest] = reports.flatMap((each) => each.get(slot) ?? []).sort((a, b) => b.ballot - a.ballot);
      this.send({ ballot, proposal: { slot, value: highest?.value ?? `${['tea', 'milk', 'juice'][ballot - 1]!}${slot}` } });
    }
  }
}
