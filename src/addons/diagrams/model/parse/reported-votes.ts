// Finds the slot, the ballot and the value of each vote in a Promise, for one slot as for many.
import { groupBy } from '../../../../base/index.ts';
import { isNumberedBallot, isUsualBallot } from './ballots.ts';
import { mayBeSlot } from './slots.ts';
import { mayBeBallot, textsOf, type Token } from './tokens.ts';
import { isPlaceholder, isVariable } from './values.ts';

/** The brackets of a vote in a list, as in `[(7, red)]`, are at least the second ones. */
const FIRST_LISTED_GROUP = 2;

/** Lists the votes such as `(7, red)` and `(7, 1, red)`, whose numbers have no key. */
export const listTuples = (tokens: readonly Token[]): Token[][] =>
  [
    ...groupBy(
      tokens.filter(({ group }) => group > 0),
      ({ group }) => group,
    ).values(),
  ].filter(
    (tuple) => [2, 3].includes(tuple.length) && tuple.slice(0, -1).every(({ kind }) => kind === 'bare') && /^\d/.test(tuple[0]!.text),
  );

/** True for a number that cannot be the ballot of a vote, because it is above the ballot of the Promise with these tokens. */
export function exceedsPromise({ text }: Token, tokens: readonly Token[]): boolean {
  const promised = tokens.find((token) => token.group === 0 && token.kind !== 'slot' && isNumberedBallot(token.text));
  return promised !== undefined && Number(text) > Number.parseInt(promised.text, 10);
}

export interface MarkedVotes {
  readonly tokens: readonly Token[];
  /** False if the marked numbers could also be ballots. */
  readonly isCertain: boolean;
}

/** A number in a tuple is a slot if it is too high for a reported ballot, or if the text has a slot of that name. Null if neither tells. */
export function markTupleSlots(tokens: readonly Token[], slotNames: ReadonlySet<string>): MarkedVotes | null {
  const tuples = listTuples(tokens);
  if (tuples.length === 0 || textsOf(tokens, 'slot').length > 0) return null;
  const isListed = tuples[0]![0]!.group >= FIRST_LISTED_GROUP;
  const hasTriples = tuples.every(({ length }) => length === 3);
  const columns = (hasTriples ? [0, 1] : [0])
    .map((position) => tuples.map((tuple) => tuple[position]!))
    .filter((column) => column.every(({ text }) => mayBeSlot(text)) && new Set(textsOf(column, 'bare')).size === column.length);
  const isNamed = (column: readonly Token[]): boolean => column.every(({ text }) => slotNames.has(text));
  const high = columns.find(
    (column) => column.some((token) => exceedsPromise(token, tokens)) && (isListed || hasTriples || isNamed(column)),
  );
  const [named, otherNamed] = isListed || hasTriples ? columns.filter(isNamed) : [];
  const isAmbiguous = otherNamed?.some(({ text }, i) => text !== named![i]!.text) === true;
  const slots = high ?? (isAmbiguous ? undefined : named);
  if (slots === undefined) return null;
  return {
    tokens: tokens.map((token) => (slots.includes(token) ? { ...token, kind: 'slot' } : token)),
    isCertain: high !== undefined || hasTriples,
  };
}

export interface VoteTokens {
  readonly ballot: Token | undefined;
  readonly value: Token;
}

/** `tokens` are those of one vote, without its slot. Returns null unless they are a value with an optional ballot. */
export function findBallotAndValue(tokens: readonly Token[], isKnownValue: (text: string) => boolean): VoteTokens | null {
  const bare = tokens.filter(({ kind }) => kind === 'bare');
  const ballot =
    tokens.find(({ kind }) => kind === 'ballot') ??
    (tokens.length > 1 ? (bare.find(({ text }) => isNumberedBallot(text)) ?? bare.find(({ text }) => mayBeBallot(text))) : undefined);
  const [value, extra] = tokens.filter((token) => token !== ballot);
  if (value === undefined || extra !== undefined) return null;
  const followsBallot = ballot?.group === value.group && value.group > 0 && isNumberedBallot(ballot.text) && !isVariable(value);
  return followsBallot || namesValue(value, isKnownValue) ? { ballot, value } : null;
}

/** False for a field such as `accepted entries` or `7`. */
export function namesValue(token: Token, isKnownValue: (text: string) => boolean): boolean {
  const { kind, text, isQuoted } = token;
  if (isQuoted || isKnownValue(text)) return true;
  if (isVariable(token) || isPlaceholder(token)) return false;
  if (
    /\b(?:logs?|entries|votes|state|values|proposals|suffix|chosen|committed|pending)\b/i.test(text.replace(/_|(?<=[a-z])(?=[A-Z])/g, ' '))
  )
    return false;
  return kind === 'value' || (/\p{L}/u.test(text) && !mayBeSlot(text) && !isUsualBallot(text));
}
