// Finds the proposals of a Multi-Paxos diagram whose verdict rests on a Promise whose report an unread note may change.
import type { ActorIndex, BallotIndex, UnreadNote } from '../../sequence.ts';
import { describeNotedPromise, listNotesOver } from '../../solve/unread-notes.ts';
import { nameActors, nameMessage } from '../../solve/wording.ts';
import { listMessages } from '../log-sequence.ts';
import type { SlotProposal, VotingHistory } from './voting-history.ts';

/** `promisers` are the acceptors whose promises the leader may have. Returns undefined if the verdict stands whatever the notes say. */
export function describeNotedQuorum(
  { ballot, slot, value }: SlotProposal & { readonly ballot: BallotIndex },
  promisers: readonly ActorIndex[],
  isLegal: boolean,
  history: VotingHistory,
): string | undefined {
  const { log, majority } = history;
  const messages = listMessages(log.events, 'Prepare', 'Promise', 'Accept').filter(({ message }) => message.ballot === ballot);
  const firstAccept = messages.find(({ message }) => message.type === 'Accept')!;
  const promises = listMessages(messages, 'Promise');
  const drawn = promisers.filter((actor) => promises.some(({ from }) => from === actor));
  // A server promises when it sends its Prepare.
  const listNotes = (actor: ActorIndex): UnreadNote[] =>
    listNotesOver(log, actor, (actor === firstAccept.from ? messages[0]! : firstAccept).line, drawn.includes(actor));
  const statesReport = (actor: ActorIndex): boolean =>
    promises.some(
      ({ from, message: { votes, emptySlots } }) =>
        from === actor && (emptySlots === 'others' || emptySlots.includes(slot) || votes.some((vote) => vote.slot === slot)),
    );
  const noted = promisers.filter((actor) => !statesReport(actor) && listNotes(actor).length > 0);
  if (noted.length === 0) return undefined;
  const isDrawnNoted = noted.some((actor) => drawn.includes(actor));
  // An omitted Promise of another acceptor must not replace a drawn one.
  const trusted = promisers.filter(
    (actor) => !noted.includes(actor) && (!isDrawnNoted || drawn.includes(actor) || actor === firstAccept.from),
  );
  const quorums = trusted.reduce<ActorIndex[][]>((sets, actor) => sets.flatMap((set) => [set, [...set, actor]]), [[]]);
  const allowsValue = (quorum: readonly ActorIndex[]): boolean =>
    quorum.length === majority && (history.findHighestReport(ballot, slot, quorum)?.value ?? value) === value;
  if (isLegal ? quorums.some(allowsValue) : drawn.length >= majority && !isDrawnNoted) return undefined;
  return describeNotedPromise(
    noted.flatMap(listNotes),
    `${nameMessage(log, { type: 'Promise', ballot })} from ${nameActors(log, ...noted)}`,
  );
}
