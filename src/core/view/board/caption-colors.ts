// Gives the words of a caption the colors of the things that they name. The things come from the step's claims, and their names from the
// functions that word those claims, so a caption is only searched for names that are already known.
import { nodeName } from '../../../base/index.ts';
import {
  compareBallots,
  formatEntry,
  formatShortOperation,
  type Ballot,
  type Entry,
  type Operation,
  valueEntry,
} from '../../../consensus/index.ts';
import type { Claim } from '../../claims/claim.ts';
import type { MessageRef } from '../../claims/parts.ts';
import { nameEntry, nameEntryBriefly, nameOperation } from '../../claims/entry-names.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import { ballotColor, type ThemeColors } from '../drawing/colors.ts';
import type { BallotViewModel, Frame } from '../frame.ts';
import { toBallotViewModel } from '../labels.ts';
import { isNodeDown } from './board-scene.ts';
import { boardLogOf, cellAt } from './log-content.ts';
import type { ColoredRange } from '../drawing/shapes.ts';

/** Colors by name. */
export type NameColors = ReadonlyMap<string, string>;

/** Something that a claim mentions, with the ballot under which it does so. */
type Mention =
  | { readonly kind: 'ballot'; readonly ballot: Ballot }
  | { readonly kind: 'message'; readonly name: string; readonly ballot: Ballot | null }
  | { readonly kind: 'value'; readonly name: string; readonly cellText: string; readonly ballot: Ballot | null };

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const isBallot = (value: unknown): value is Ballot => isObject(value) && 'round' in value && 'node' in value;
const isMessage = (value: object): value is MessageRef => 'type' in value && 'from' in value && 'ballot' in value;
const isEntry = (value: object): value is Entry => 'type' in value && (value.type === 'noop' || value.type === 'commands');
const isOperation = (value: object): value is Operation => 'op' in value;

/** All kinds of claims are built from the same few types. A value belongs to the ballot of the nearest record around it. */
function listMentions(part: unknown, outerBallot: Ballot | null = null): readonly Mention[] {
  if (!isObject(part)) return [];
  if (isBallot(part)) return [{ kind: 'ballot', ballot: part }];
  if (isMessage(part)) return [{ kind: 'message', name: part.type, ballot: part.ballot }, ...listMentions(part.ballot)];
  if (isOperation(part)) return [{ kind: 'value', name: nameOperation(part), cellText: formatShortOperation(part), ballot: null }];
  if (isEntry(part)) {
    const names = new Set(part.type === 'noop' ? ['no-op'] : [nameEntry(part), nameEntryBriefly(part)]);
    return [...names].map((name) => ({ kind: 'value', name, cellText: formatEntry(part), ballot: outerBallot }));
  }
  const ballot = 'ballot' in part && isBallot(part.ballot) ? part.ballot : outerBallot;
  // The term of a Raft entry is a plain number.
  const terms = 'term' in part && typeof part.term === 'number' ? [{ round: part.term, node: 0 }] : [];
  return [...Object.values<unknown>({ ...part }), ...terms].flatMap((field) => listMentions(field, ballot));
}

/**
 * Returns the ballot that chose a value, or else the latest in which a node has voted for it. A value such as a no-op can be in several
 * slots. The step's own slots count first, and then the last one.
 */
function findBallotInLog(frame: Frame, cellText: string): BallotViewModel | null {
  const log = boardLogOf({ frame });
  const allSlots = log.truth.map((_, i) => log.first + i).reverse();
  for (const slot of [...(frame.board?.recentStep?.slots ?? []), ...allSlots]) {
    const chosen = cellAt(log, null, slot);
    if (chosen.text === cellText) return chosen.ballot;
    const cells = log.rows.map(({ node }) => cellAt(log, node, slot));
    const ballots = cells.flatMap(({ text, ballot }) => (text === cellText && ballot !== null ? ballot : []));
    if (ballots.length > 0) return ballots.sort(compareBallots).at(-1)!;
  }
  return null;
}

export function findNameColors(claims: readonly Claim[], frame: Frame, colors: ThemeColors): NameColors {
  const texts = termsOf(frame.config);
  const names = new Map<string, string>([
    ['gap', colors.warn],
    [texts.checkpoint.singular, colors.ink2],
    ...frame.nodes.filter(isNodeDown).map(({ id }) => [nodeName(id), colors.bad] as const),
  ]);
  // The first claim is the headline, so its color wins if a name occurs under several ballots.
  const add = (name: string, ballot: BallotViewModel | null): void => {
    if (ballot !== null && !names.has(name)) names.set(name, ballotColor(colors, ballot));
  };
  const addBallot = (ballot: BallotViewModel | null): void => {
    if (ballot !== null) for (const name of [texts.nameBallot(ballot.text), ballot.text]) add(name, ballot);
  };
  // A single value keeps the color of its first proposer, so that an adopted value stands out from the one that it replaces.
  for (const { node, value } of frame.board?.firstProposals ?? []) add(nameEntry(valueEntry(value)), toBallotViewModel({ round: 1, node }));
  for (const claim of claims) {
    if (claim.kind === 'fill') add('no-op', toBallotViewModel(claim.ballot));
    for (const mention of listMentions(claim)) {
      const ballot = mention.ballot && toBallotViewModel(mention.ballot);
      if (mention.kind === 'message') add(mention.name, ballot);
      else if (mention.kind === 'value') add(mention.name, ballot ?? findBallotInLog(frame, mention.cellText));
      else addBallot(ballot);
    }
  }
  // The description of a single event has no claims.
  for (const node of frame.nodes) addBallot(node.ballot);
  return names;
}

const NAME_CHARACTER = /[\p{L}\d_=]/u;

/** Returns the offsets at which `name` is a whole word. The `n1` of `2.n1` is not. */
function findWord(text: string, name: string): readonly number[] {
  const offsets: number[] = [];
  for (let at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
    const before = text.charAt(at - 1);
    if (before !== '.' && !NAME_CHARACTER.test(before + text.charAt(at + name.length))) offsets.push(at);
  }
  return offsets;
}

/** In a notation, a node called “A” or the value “1” cannot be told from an article or a slot's number, so it gets no color. */
const AMBIGUOUS_NAME = /^([Aa]|[\d.]+)$/;

/** Returns the colored parts of `text`, in order. */
export function findColoredRanges(text: string, names: NameColors): readonly ColoredRange[] {
  const found = [...names]
    .filter(([name]) => !AMBIGUOUS_NAME.test(name))
    .flatMap(([name, color]) => findWord(text, name).map((start) => ({ start, end: start + name.length, color })));
  const ranges: ColoredRange[] = [];
  for (const range of found.sort((a, b) => a.start - b.start || b.end - a.end))
    if (range.start >= (ranges.at(-1)?.end ?? 0)) ranges.push(range);
  return ranges;
}
