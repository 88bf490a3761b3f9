// Splits the labels of a text about one slot. A label that is written as in a Multi-Paxos diagram is read as it is there.
import { isNoOpSpelling } from '../../../../core/table/table-value.ts';
import type { MessageArrow } from './classify.ts';
import { isNoVoteWord, splitFields, type Field } from './fields.ts';
import { listTuples, markTupleSlots, findBallotAndValue } from './reported-votes.ts';
import { toSlotName } from './slots.ts';
import { splitLabel, textsOf, withFinalCommand, type Token } from './tokens.ts';
import { isNoVote, mayBeChineseValue } from './values.ts';

const toField = ({ kind, text, written, isQuoted, isLeftover }: Token): Field => ({
  key: kind === 'ballot' || kind === 'value' ? kind : null,
  isPrior: false,
  text,
  written,
  isQuoted,
  isLeftover,
  place: 'argument',
});

/** Returns the fields after each message's name. `slot` is the one that the text names, if any. */
export function splitArguments(arrows: readonly MessageArrow[], slot: string | undefined): ReadonlyMap<MessageArrow, readonly Field[]> {
  const plain = new Map(arrows.map((arrow) => [arrow, splitFields(arrow.rest)]));
  if (slot === undefined) return plain;
  const labels = new Map(arrows.map((arrow) => [arrow, splitLabel({ prefix: '', rest: arrow.rest })]));
  const tokensOf = (arrow: MessageArrow): readonly Token[] => labels.get(arrow)!.tokens;
  const slotNames = new Set([slot]);
  // If one Promise has a pair that does not begin with the slot, all pairs begin with ballots.
  const promises = arrows.filter((arrow) => arrow.type === 'Promise' && listTuples(tokensOf(arrow)).length > 0);
  const hasSlotTuples = promises.every(
    (arrow) => textsOf(tokensOf(arrow), 'slot').length > 0 || markTupleSlots(tokensOf(arrow), slotNames) !== null,
  );
  const proposed = new Set(
    arrows.flatMap((arrow) =>
      arrow.type === 'Accept'
        ? tokensOf(arrow)
            .slice(-1)
            .map(({ text }) => text)
        : [],
    ),
  );
  const split = (arrow: MessageArrow): readonly Field[] => {
    const fields = plain.get(arrow)!;
    const marked = hasSlotTuples && promises.includes(arrow) ? markTupleSlots(tokensOf(arrow), slotNames) : null;
    const tokens = (marked?.tokens ?? markPositionalSlot(tokensOf(arrow), arrow, slot, proposed)).filter(({ kind }) => kind !== 'progress');
    if (!textsOf(tokens, 'slot').includes(slot)) return fields;
    const data = (arrow.type === 'Promise' ? tokens : withFinalCommand(tokens)).filter(({ kind }) => kind !== 'slot');
    const remark = splitFields(`() ${labels.get(arrow)!.remark}`);
    const vote = arrow.type === 'Promise' ? readVoteFields(data, (text) => proposed.has(text)) : null;
    if (vote !== null) return [...vote, ...remark];
    const hasPlainSlot = fields.some(({ key, text }) => key === 'slot' && toSlotName(text) === slot);
    return hasPlainSlot && arrow.type !== 'Accept' ? fields : [...data.map(toField), ...remark];
  };
  return new Map(arrows.map((arrow) => [arrow, split(arrow)]));
}

/** Returns the promised ballot and the vote of a Promise, or null if it reports no vote or has other fields. */
function readVoteFields([promised, ...data]: readonly Token[], isKnownValue: (text: string) => boolean): Field[] | null {
  const vote = promised?.group === 0 ? findBallotAndValue(data, isKnownValue) : null;
  if (vote === null) return null;
  // `∅` and “no” state an empty slot, unless they follow the ballot of a vote.
  const { text } = vote.value;
  const hasBallot = vote.ballot !== undefined && vote.ballot.text !== '0';
  const isValue = hasBallot
    ? isKnownValue(text) || isNoOpSpelling(text) || mayBeChineseValue(vote.value)
    : isKnownValue(text) && !isNoVoteWord(text);
  if (isNoVote(vote.value) && !isValue) return null;
  const ballot: Field[] = vote.ballot === undefined ? [] : [{ ...toField(vote.ballot), key: 'ballot', isPrior: true }];
  return [toField(promised!), ...ballot, { ...toField(vote.value), key: 'value', isPrior: true, isQuoted: true }];
}

/** Marks the slot in `Accept(2, 7, X)` and `Accept(7, 2, X)`, and in `Accepted(2, 7)` unless 7 is a proposed value. */
function markPositionalSlot(
  tokens: readonly Token[],
  { type }: MessageArrow,
  slot: string,
  proposed: ReadonlySet<string>,
): readonly Token[] {
  if (textsOf(tokens, 'slot').length > 0) return tokens;
  const index = tokens.slice(0, 2).findLastIndex(({ kind, text }) => kind === 'bare' && text === slot);
  const repeatsAccept = (type === 'Accepted' || type === 'Decided') && index === 1 && !proposed.has(slot);
  const isSlot = type === 'Accept' ? index >= 0 && tokens.length === 3 : repeatsAccept;
  return isSlot ? tokens.with(index, { ...tokens[index]!, kind: 'slot' }) : tokens;
}
