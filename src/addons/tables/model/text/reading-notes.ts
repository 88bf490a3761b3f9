// What a reader renumbered, ignored or assumed. The table's notation is known only after reading, so a note that names a node is data.
import {
  assertNever,
  formatNodeList,
  formatWordList,
  nodeName,
  phrase,
  withNotation,
  type NodeId,
  type Notation,
} from '../../../../base/index.ts';
import type { Ballot } from '../../../../consensus/index.ts';
import { formatTableBallot } from '../../../../core/table/table-value.ts';

export type ReadingNote =
  | string
  | { readonly about: 'missing-log'; readonly node: NodeId }
  | { readonly about: 'missing-acceptors' | 'missing-proposers'; readonly nodes: readonly NodeId[] }
  /** The nodes that the text's votes or ballots mean. */
  | { readonly about: 'references'; readonly place: 'votes' | 'ballots'; readonly nodes: readonly (readonly [text: string, NodeId])[] }
  /** The ballots that stand for ∞, each with its slots in words. */
  | { readonly about: 'infinity'; readonly uses: readonly (readonly [Ballot, slots: string])[] };

export const wordReadingNotes = (notes: readonly ReadingNote[], notation: Notation): string[] =>
  withNotation(notation, () => notes.flatMap(wordNote));

function wordNote(note: ReadingNote): string | [] {
  if (typeof note === 'string') return note;
  switch (note.about) {
    case 'missing-log':
      return `The text has no row for ${nodeName(note.node)}, which gets an empty log.`;
    case 'missing-acceptors':
      return `An acceptor without a row receives nothing: ${formatNodeList(note.nodes)}.`;
    case 'missing-proposers':
      return `Proposers without a row do not count toward a quorum: ${formatNodeList(note.nodes)}.`;
    case 'references': {
      const renamed = note.nodes.flatMap(([text, node]) => (text === nodeName(node) ? [] : `${text} is ${nodeName(node)}`));
      return renamed.length === 0 ? [] : `In the ${note.place}, ${formatWordList(renamed.sort())}.`;
    }
    case 'infinity': {
      const uses = note.uses.map(([ballot, slots]) => `${formatTableBallot(ballot)} in ${slots}`).join('; ');
      return `∞ is read as “chosen”. The answers assume that a node with ∞ accepted the value ${phrase('in:ballot')} the ${phrase('ballot')} of a majority: ${uses}.`;
    }
    default:
      return assertNever(note);
  }
}
