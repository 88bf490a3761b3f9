// Finds signs of another protocol, run or slot, which would wrongly look like a violation of the rules.
import { quote, refuse } from '../../../../core/syntax/source-line.ts';
import { SLOT_MENTION_PATTERN } from './slots.ts';
import type { ClassifiedStatement } from './classify.ts';
import { hasComponentName } from './components.ts';
import type { Arrow, Lifeline, Statement } from './diagram.ts';
import { splitFields } from './fields.ts';
import { findMessageWord, withoutQuoted } from './message-words.ts';
import type { ReadingLog } from './reading-log.ts';
import { rewriteLabels } from './rewrite-labels.ts';
import { withoutSideArrows } from './side-arrows.ts';

export const RAFT_MESSAGE_PATTERN = /append[ _-]?entr(y|ies)|request[ _-]?vote|vote[ _-]?request/i;

const EXPECTED_PAXOS = 'Paxos messages, as in “P1 -> A2: Prepare(3)”';
const RAFT_ADVICE = 'For Raft, write the logs as a table, with the terms of each server’s entries in a row, as in “S1: 1 1 2”';

/** Returns the statements that a reader has to classify, or refuses a text that is not one run of Paxos. */
export function prepareStatements(statements: readonly Statement[], log: ReadingLog): readonly Statement[] {
  const paxos = withoutSideArrows(statements, log);
  refuseOtherProtocols(paxos);
  refuseSeveralCases(paxos, log);
  return rewriteLabels(paxos, log);
}

function refuseOtherProtocols(statements: readonly Statement[]): void {
  const variant = statements.find(({ label }) => /flexible (quorum|paxos)|fast (paxos|round|quorum)/i.test(withoutQuoted(label)));
  if (variant !== undefined) refuse(variant.source.line, quote(variant.label), 'classic Paxos, in which every quorum is a majority');
  const arrows = statements.filter((statement) => statement.kind === 'arrow');
  const requests = arrows.filter(({ label }) => /^(?:prepare|accept)/i.test(label) && findMessageWord(label) !== null);
  const servers = new Set(requests.flatMap(({ from, to }) => [from, to]));
  // An arrow to a disk, or from a client, may say “append entry” in any protocol.
  const isServer = (lifeline: Lifeline): boolean => (servers.size === 0 ? !hasComponentName(lifeline) : servers.has(lifeline));
  const isBetweenServers = ({ from, to }: Arrow): boolean => from !== to && isServer(from) && isServer(to);
  const findArrow = (name: RegExp): Arrow | undefined =>
    arrows.find((arrow) => name.test(withoutQuoted(arrow.label)) && isBetweenServers(arrow));
  const raft = findArrow(RAFT_MESSAGE_PATTERN);
  if (raft !== undefined) refuse(raft.source.line, `${quote(raft.label)}, a Raft message`, `${EXPECTED_PAXOS}. ${RAFT_ADVICE}`);
  const other = findArrow(/pre-?(prepare|accept)|(start|do)[ _-]?view[ _-]?change/i);
  if (other !== undefined) refuse(other.source.line, `${quote(other.label)}, a message of another protocol`, EXPECTED_PAXOS);
}

/** Records why the Accepts of a text that is read as Paxos for one value may belong to several slots. */
export function assumeOneSlot(statements: readonly ClassifiedStatement[], text: string, log: ReadingLog): void {
  const [slot] = statements.flatMap(({ label }) => withoutQuoted(label).match(SLOT_MENTION_PATTERN) ?? []);
  if (slot !== undefined) log.assume(`Every message is about ${quote(slot)}`);
  const accepts = statements.filter((each) => each.kind === 'message').filter(({ type }) => type === 'Accept');
  const second = accepts.find(({ rest }) => rest !== accepts[0]!.rest);
  const suggestsLog = /multi.?paxos/i.test(text) || (/leader/i.test(text) && /\b(?:log|cmd|command|entry)|日志/i.test(text));
  if (second !== undefined && slot === undefined && suggestsLog)
    log.guess('The text may be about a log, so its Accepts may be for different slots', second.source, Infinity);
  const firstByKey = new Map<string, string>();
  for (const { rest, source } of accepts) {
    const fields = splitFields(rest).filter(({ place }) => place !== 'remark');
    // Two fields are the ballot and the value.
    for (const { key, written } of fields.length > 2 ? fields : []) {
      const name = key === null || key === 'slot' ? /^\D+(?=\d+$)/.exec(written)?.[0] : undefined;
      if (name === undefined || slot !== undefined) continue;
      if (!firstByKey.has(name)) firstByKey.set(name, written);
      if (firstByKey.get(name) !== written) log.guess(`${quote(written)} may name another slot`, source, Infinity);
    }
  }
}

/** Cases that use the same ballot again are separate runs. */
function refuseSeveralCases(statements: readonly Statement[], log: ReadingLog): void {
  const [, second] = statements.filter(
    ({ kind, label }) => kind === 'note' && /^[^\p{L}]*((scenario|case|example) \w\b|场景|情况)/iu.test(label),
  );
  if (second === undefined) return;
  const prepares = statements.filter(({ kind, label }) => kind === 'arrow' && findMessageWord(label)?.word === 'prepare');
  const earlier = new Set(prepares.filter(({ source }) => source.line < second.source.line).map(({ label }) => label));
  if (prepares.some(({ source, label }) => source.line > second.source.line && earlier.has(label)))
    refuse(second.source.line, `a second case, ${quote(second.label)}`, 'one case at a time');
  log.assume('The cases follow each other in one run', second.source);
}
