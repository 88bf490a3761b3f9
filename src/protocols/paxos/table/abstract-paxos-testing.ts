// Brute-force enumerations of textbook Paxos, as a reference for the table solver. They share no code with the solver.

export interface AbstractCluster {
  readonly nodes: number;
  readonly slots: number;
  /** Ballots are the numbers 1 to `ballots`. */
  readonly ballots: number;
  readonly values: readonly string[];
  readonly quorum1: number;
  readonly quorum2: number;
}

interface AbstractVote {
  readonly ballot: number;
  readonly value: string;
}

export interface AbstractNode {
  readonly promised: number;
  /** The latest vote in each slot. */
  readonly votes: readonly (AbstractVote | null)[];
}

export interface AbstractState {
  readonly nodes: readonly AbstractNode[];
  /** The chosen value of each slot. */
  readonly chosen: readonly (string | null)[];
}

const range = (length: number): number[] => Array.from({ length }, (_, i) => i);

const subsets = (nodes: number): number[][] => range(1 << nodes).map((bits) => range(nodes).filter((i) => ((bits >> i) & 1) === 1));

const highest = (votes: readonly (AbstractVote | null)[]): AbstractVote | undefined =>
  votes.flatMap((vote) => vote ?? []).sort((a, b) => b.ballot - a.ballot)[0];

/** Identifies a node's state, for example `3 1x -`. */
export const nodeKey = ({ promised, votes }: AbstractNode): string =>
  [promised, ...votes.map((vote) => (vote === null ? '-' : `${vote.ballot}${vote.value}`))].join(' ');

/** Returns the final states of all runs in which the ballots take turns, with one state for each permutation of the nodes. */
export function enumerateSequentialRuns(cluster: AbstractCluster): AbstractState[] {
  const empty = range(cluster.slots).map(() => null);
  let states: AbstractState[] = [{ nodes: range(cluster.nodes).map(() => ({ promised: 0, votes: empty })), chosen: empty }];
  for (let ballot = 1; ballot <= cluster.ballots; ballot++) {
    const next = new Map<string, AbstractState>();
    for (const state of states)
      for (const outcome of runBallot(cluster, state, ballot))
        next.set(`${outcome.nodes.map(nodeKey).sort().join()} ${outcome.chosen.join()}`, outcome);
    states = [...next.values()];
  }
  return states;
}

function* runBallot(cluster: AbstractCluster, state: AbstractState, ballot: number): Generator<AbstractState> {
  const sets = subsets(cluster.nodes);
  for (const promisers of sets) {
    const start = { ...state, nodes: state.nodes.map((node, i) => (promisers.includes(i) ? { ...node, promised: ballot } : node)) };
    yield start;
    // The leader uses the reports of a quorum. Further promises are lost or late.
    const quorums = sets.filter((set) => set.length >= cluster.quorum1 && set.every((i) => promisers.includes(i)));
    const reports = quorums.map((quorum) => range(cluster.slots).map((s) => highest(quorum.map((i) => state.nodes[i]!.votes[s]!))?.value));
    for (const reported of new Map(reports.map((values) => [values.join(), values])).values())
      yield* reported.reduce<AbstractState[]>(
        (states, value, s) =>
          states.flatMap((before) =>
            (value === undefined ? cluster.values : [value]).flatMap((proposed) =>
              sets.map((voters) => withVotes(cluster, before, s, { ballot, value: proposed }, voters)),
            ),
          ),
        [start],
      );
  }
}

function withVotes(
  cluster: AbstractCluster,
  state: AbstractState,
  s: number,
  vote: AbstractVote,
  voters: readonly number[],
): AbstractState {
  return {
    nodes: state.nodes.map((node, i) => (voters.includes(i) ? { promised: vote.ballot, votes: node.votes.with(s, vote) } : node)),
    chosen: voters.length >= cluster.quorum2 ? state.chosen.with(s, vote.value) : state.chosen,
  };
}

interface InterleavedState extends AbstractState {
  /** The values that a ballot above all others can propose, now or after messages in flight have arrived. */
  readonly futureValues: ReadonlySet<string>;
}

/** Returns every state of a single slot, with promises, proposals and votes in any order, as in Lamport's specification `Voting`. */
export function enumerateInterleavedRuns(cluster: AbstractCluster): InterleavedState[] {
  type Proposals = readonly ({ readonly value: string; readonly voters: readonly number[] } | null)[];
  const quorums = subsets(cluster.nodes).filter((set) => set.length >= cluster.quorum1);
  const seen = new Map<string, InterleavedState>();

  const visit = (promises: readonly number[], proposals: Proposals): InterleavedState => {
    const key = `${promises.join()} ${proposals.map((p) => (p === null ? '' : `${p.value}${p.voters.join('')}`)).join()}`;
    if (seen.has(key)) return seen.get(key)!;
    const voteBelow = (i: number, limit: number): AbstractVote | null => {
      const ballot = proposals.findLastIndex((p, b) => b < limit && p?.voters.includes(i) === true);
      return ballot < 0 ? null : { ballot, value: proposals[ballot]!.value };
    };
    const allowed = (ballot: number, usable: readonly number[][]): string[] =>
      usable.flatMap((quorum) => highest(quorum.map((i) => voteBelow(i, ballot)))?.value ?? cluster.values);
    const successors: InterleavedState[] = [];
    for (let ballot = 1; ballot <= cluster.ballots; ballot++) {
      const proposal = proposals[ballot]!;
      const promised = quorums.filter((quorum) => quorum.every((i) => promises[i]! >= ballot));
      if (proposal === null)
        for (const value of new Set(allowed(ballot, promised)))
          successors.push(visit(promises, proposals.with(ballot, { value, voters: [] })));
      for (const [i, promise] of promises.entries()) {
        if (promise < ballot) successors.push(visit(promises.with(i, ballot), proposals));
        if (promise <= ballot && proposal !== null && !proposal.voters.includes(i))
          successors.push(
            visit(promises.with(i, ballot), proposals.with(ballot, { ...proposal, voters: [...proposal.voters, i].sort((a, b) => a - b) })),
          );
      }
    }
    seen.set(key, {
      nodes: promises.map((promised, i) => ({ promised, votes: [voteBelow(i, Infinity)] })),
      chosen: [proposals.find((p) => p !== null && p.voters.length >= cluster.quorum2)?.value ?? null],
      futureValues: new Set([...allowed(Infinity, quorums), ...successors.flatMap((s) => [...s.futureValues])]),
    });
    return seen.get(key)!;
  };

  visit(
    range(cluster.nodes).map(() => 0),
    range(cluster.ballots + 1).map(() => null),
  );
  return [...seen.values()];
}

/** Lists every table of the cluster, possible or not, with one table for each permutation of the nodes. */
export function enumerateTables(cluster: AbstractCluster): AbstractNode[][] {
  const rows = range(cluster.ballots + 1).flatMap((promised) => {
    const votes = [null, ...range(promised).flatMap((b) => cluster.values.map((value) => ({ ballot: b + 1, value })))];
    const logs = range(cluster.slots).reduce<(AbstractVote | null)[][]>(
      (all) => all.flatMap((log) => votes.map((vote) => [...log, vote])),
      [[]],
    );
    return logs.map((log) => ({ promised, votes: log }));
  });
  const extend = (table: AbstractNode[], from: number): AbstractNode[][] =>
    table.length === cluster.nodes ? [table] : rows.slice(from).flatMap((row, i) => extend([...table, row], from + i));
  return extend([], 0);
}

/** A row of a table. An unknown promise is null. */
export type AbstractRow = Omit<AbstractNode, 'promised'> & { readonly promised: number | null };

/** What is true of one value in one slot at the end of a run. */
export interface RunOutcome {
  readonly isChosen: boolean;
  /** The nodes that can still vote for another value, in a ballot that would then be the highest of some quorum. */
  readonly receivers: readonly number[];
}

/**
 * Returns the outcomes of all runs that end with one table. The ballots take turns, and each uses one set of promises for all slots.
 * Following the table keeps the enumeration small enough for five nodes and several slots.
 */
export function enumerateRunsOfTable(cluster: AbstractCluster, rows: readonly AbstractRow[], slot: number, value: string): RunOutcome[] {
  type Column = readonly (AbstractVote | null)[];
  const sets = subsets(cluster.nodes);
  const quorums = sets.filter((set) => set.length >= cluster.quorum1);
  const finalBallot = (i: number, s: number): number => rows[i]!.votes[s]?.ballot ?? 0;
  const lowestPromise = (i: number): number => rows[i]!.promised ?? highest(rows[i]!.votes)?.ballot ?? 0;
  const reported = (column: Column, quorum: readonly number[]): string | undefined => highest(quorum.map((i) => column[i]!))?.value;

  function columnsAfter(column: Column, s: number, ballot: number, quorum: readonly number[] | null): Column[] {
    const visible = range(cluster.nodes).filter((i) => finalBallot(i, s) === ballot);
    const voterSets = sets.filter(
      (set) => set.length > 0 && set.every((i) => finalBallot(i, s) >= ballot) && visible.every((i) => set.includes(i)),
    );
    const proposals = quorum === null ? [] : [reported(column, quorum) ?? cluster.values].flat();
    const voted = proposals
      .filter((proposed) => visible.every((i) => rows[i]!.votes[s]!.value === proposed))
      .flatMap((proposed) => voterSets.map((voters) => column.map((vote, i) => (voters.includes(i) ? { ballot, value: proposed } : vote))));
    return visible.length === 0 ? [column, ...voted] : voted;
  }

  // Given the quorums, the slots are independent. A state therefore has a list of possibilities for each slot.
  const outcomes = new Map<string, RunOutcome>();
  const seen = new Set<string>();
  const distinct = <T>(items: readonly T[]): T[] => [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
  function visit(ballot: number, own: readonly (RunOutcome & { column: Column })[], others: readonly (readonly Column[])[]): void {
    const key = JSON.stringify([ballot, own, others]);
    if (seen.has(key) || own.length === 0 || others.some((columns) => columns.length === 0)) return;
    seen.add(key);
    if (ballot > cluster.ballots) {
      for (const { isChosen, receivers } of own) outcomes.set(`${isChosen} ${receivers.join()}`, { isChosen, receivers });
      return;
    }
    const lower = range(cluster.nodes).filter((i) => finalBallot(i, slot) <= ballot);
    const open = lower.length < cluster.quorum1 ? [] : lower.filter((i) => lowestPromise(i) <= ballot);
    // A ballot without a quorum so far can still get any quorum.
    for (const quorum of [null, ...quorums.filter((q) => q.every((i) => (rows[i]!.promised ?? ballot) >= ballot))]) {
      const nextOwn = own.flatMap(({ column, isChosen, receivers }) =>
        columnsAfter(column, slot, ballot, quorum).map((next) => {
          const votes = next.filter((vote) => vote?.ballot === ballot);
          const proposesOther = (quorum === null ? quorums : [quorum]).some((q) => (votes[0]?.value ?? reported(column, q)) !== value);
          const stillOpen = (i: number): boolean =>
            (receivers.includes(i) && quorum?.includes(i) !== true) || (proposesOther && open.includes(i));
          return {
            column: next,
            isChosen: isChosen || (votes.length >= cluster.quorum2 && votes[0]!.value === value),
            receivers: range(cluster.nodes).filter((i) => stillOpen(i)),
          };
        }),
      );
      const nextOthers = others.map((columns, s) =>
        s === slot ? columns : distinct(columns.flatMap((c) => columnsAfter(c, s, ballot, quorum))),
      );
      visit(ballot + 1, distinct(nextOwn), nextOthers);
    }
  }
  const empty = rows.map(() => null);
  visit(
    1,
    [{ column: empty, isChosen: false, receivers: [] }],
    range(cluster.slots).map(() => [empty]),
  );
  return [...outcomes.values()];
}
