// Parses the `holds` scenario directive, which sets an acceptor's initial promise and votes.
import type { NodeId, Slot } from '../../base/units.ts';
import { formatBallot, type Ballot } from '../../protocols/common/ballot.ts';
import { formatOperation, type Operation } from '../../protocols/common/entry.ts';
import type { WorldConfig } from '../sim/config.ts';
import type { DiskRow } from '../sim/inputs.ts';
import { readOperation, throwUnexpectedToken, TokenReader } from './token-reader.ts';

export interface InitialVote {
  readonly slot: Slot;
  readonly ballot: Ballot;
  /** The client operation voted for, or null for a no-op. */
  readonly operation: Operation | null;
}

export interface InitialAcceptorState {
  readonly node: NodeId;
  /** If null, the promise is the highest ballot that the acceptor has voted in. */
  readonly promised: Ballot | null;
  readonly votes: readonly InitialVote[];
}

const EXPECTED_SYNTAX = 'promised 3.n1, or voted 1 3.n1 x=4';

/** Parses `n1 promised 3.n1, voted 1 3.n1 x=4`, up to the end of the line. */
export function parseAcceptorState(words: TokenReader): InitialAcceptorState {
  const node = words.node();
  let promised: Ballot | null = null;
  const votes: InitialVote[] = [];
  const parts = words.rest().split(/,(?:\s+|$)/);
  for (const part of parts) {
    const partTokens = new TokenReader(part);
    const word = partTokens.take(EXPECTED_SYNTAX);
    if (word === 'promised' && promised === null) promised = takePaxosBallot(partTokens);
    else if (word === 'voted')
      votes.push({
        slot: partTokens.slot(),
        ballot: takePaxosBallot(partTokens),
        operation: partTokens.takeIf('no-op') ? null : readOperation(partTokens),
      });
    else throwUnexpectedToken(word, promised === null ? EXPECTED_SYNTAX : 'one promise, then votes: voted 1 3.n1 x=4');
    partTokens.end();
  }
  const duplicateVote = votes.find((v, i) => votes.findIndex((w) => w.slot === v.slot) !== i);
  if (duplicateVote !== undefined) throwUnexpectedToken(`two votes in slot ${duplicateVote.slot}`, 'only the latest vote in each slot');
  return { node, promised, votes };
}

const takePaxosBallot = (words: TokenReader): Ballot =>
  words.peek()?.startsWith('t') === true ? throwUnexpectedToken(words.peek(), 'a Multi-Paxos ballot, such as 3.n2') : words.ballot();

export function printAcceptorState({ node, promised, votes }: InitialAcceptorState): string {
  const voted = votes.map(
    ({ slot, ballot, operation }) => `voted ${slot} ${formatBallot(ballot)} ${operation === null ? 'no-op' : formatOperation(operation)}`,
  );
  return `holds n${node} ${[...(promised === null ? [] : [`promised ${formatBallot(promised)}`]), ...voted].join(', ')}`;
}

/** Converts between disk contents and initial acceptor states (the promises and votes that a scenario declares). */
export interface AcceptorStateCodec {
  /** Explains why the protocol cannot reach these acceptor states, or returns null if they may be reachable. */
  explainUnreachable(table: readonly InitialAcceptorState[], nodes: number, config: WorldConfig): string | null;
  toDisks(table: readonly InitialAcceptorState[], nodes: number): readonly (readonly DiskRow[])[];
  /** Reads each acceptor's initial promise and votes from its disk. Returns null if the scenario language cannot express them. */
  fromDisks(disks: readonly (readonly DiskRow[])[]): readonly InitialAcceptorState[] | null;
}
