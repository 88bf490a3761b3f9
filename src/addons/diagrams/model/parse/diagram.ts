// Reads a sequence diagram as its lifelines, and the arrows and notes on one path through its blocks.
import { BACKGROUND_NOTE } from '../../../../core/trace/exports/mermaid-text.ts';
import { quote, refuse, type SourceLine } from '../../../../core/syntax/source-line.ts';
import { flattenBlock, type DiagramBlock } from './blocks.ts';
import { parseDiagramText, toPlainLabel } from './diagram-lines.ts';
import type { WrittenArrow, WrittenStatement } from './diagram-syntax.ts';
import { LifelineList } from './lifeline-list.ts';
import { namedRoleOf } from './lifeline-names.ts';
import { CONDITIONAL, findMessageWord, LOSS } from './message-words.ts';
import { parseDepartureNote } from './plain-syntax.ts';
import type { ReadingLog } from './reading-log.ts';

export interface Lifeline {
  readonly id: string;
  /** The displayed name. */
  readonly label: string;
  /** True if only a note names it, and no declaration or arrow. */
  readonly isOnlyInNotes: boolean;
}

export interface Arrow {
  readonly kind: 'arrow';
  readonly source: SourceLine;
  readonly from: Lifeline;
  readonly to: Lifeline;
  readonly label: string;
  readonly hasCross: boolean;
}

export interface Note {
  readonly kind: 'note';
  readonly source: SourceLine;
  /** Empty for a line of prose. */
  readonly over: readonly Lifeline[];
  readonly label: string;
  /** True for the label of a message outside Paxos, such as a reply to a client. */
  readonly isMessage?: boolean;
}

export type Statement = Arrow | Note;

export interface Diagram {
  readonly lifelines: readonly Lifeline[];
  /** One path through the blocks. */
  readonly statements: readonly Statement[];
}

export const EXPECTED_ARROW_SYNTAX_HINT = 'one message on each line, as in “P1 -> A2: Prepare(3)” or “P1 -> A2: Accept(3, X)”';

const MAX_BLOCK_DEPTH = 20;
export const MAX_SEQUENCE_MESSAGES = 1_000;

const REPLY_ON_SAME_LINE =
  /(?<=^ ?(?:prepare|accept)!?(?: ?\([^()]*\)| [^()<>→←]*[\w'"])) ?(?:[-=]+>|[→←]|<-+) ?(?=promise|accepted|ok\b|nack)/i;
/** Separates the request and the reply on an arrow with two heads, as in `Prepare(3) / Promise(3)`. */
const REPLY_IN_EXCHANGE = /(?<=(?:prepare|accept|propose).*)(?:[/+&,|↔⇄→]|<?-+>|<br ?\/?>| and ) ?(?=promise|accepted|ok\b|n?ack|reject)/i;
const NARRATION = /^(\p{L}|\p{L}+\d+):? ((?:proposes|promise[sd]|(?:accept|reject)(?:s|ed)|ignore[sd])\b[^<>→←]*)$/iu;
const SECOND_ARROW = /\w ?(?:--?>>?|→) ?\w+ ?: ?(?:prepare|promise|accept|reject|nack)/i;
/** A note of Synod's Mermaid export, such as a partition or a changed setting. The export draws its effects as arrows and notes. */
const EXPORTED_BAND = /\(event \d+ of the run\)$/;
/** The export's remark on a message that arrives after its sender has crashed. */
const SENT_EARLIER_REMARK = ' (sent before the crash)';
const ACTOR_NAME = /^(?:[APSNL]\d+|(?:proposer|acceptor|learner|leader|node|server)(?:s|\d*)|all)$/i;

const isRequestLabel = (label: string): boolean => ['prepare', 'accept', 'propose'].includes(findMessageWord(label)?.word ?? '');

export function readDiagram(text: string, log: ReadingLog): Diagram {
  const written = parseDiagramText(text, log);
  return new DiagramReader(new LifelineList(written, log), log).read(written.statements);
}

class DiagramReader {
  private readonly log: ReadingLog;
  private readonly names: LifelineList;
  private readonly statements: Statement[] = [];
  /** The open blocks, outermost first. */
  private readonly blocks: DiagramBlock[] = [];
  /** The sender of each lifeline's last request, until it replies. */
  private readonly unansweredSenders = new Map<Lifeline, Lifeline>();
  /** By proposer: the sentences whose proposal no arrow has followed yet. */
  private readonly announcements = new Map<string, SourceLine>();
  private arrowCount = 0;

  constructor(names: LifelineList, log: ReadingLog) {
    this.names = names;
    this.log = log;
  }

  read(written: readonly WrittenStatement[]): Diagram {
    for (const statement of written) this.readStatement(statement);
    while (this.blocks.length > 0) this.closeBlock();
    for (const { line, text } of this.announcements.values()) refuse(line, quote(text), EXPECTED_ARROW_SYNTAX_HINT);
    return { lifelines: this.names.lifelines, statements: this.statements };
  }

  private readStatement(statement: WrittenStatement): void {
    const { source } = statement;
    switch (statement.kind) {
      case 'participant':
      case 'layout':
        return;
      case 'comment':
        if (LOSS.test(source.text) && this.arrowCount > 0) this.log.markUnchecked(source, 'obstacle');
        return this.log.ignore(source);
      case 'title':
        return this.log.ignore(source);
      case 'block':
        return this.openBlock(statement.keyword, source);
      case 'branch':
        if (this.blocks.length === 0) return this.readProse(source.text, source);
        this.blocks.at(-1)!.branches.push({ source, statements: [] });
        return;
      case 'end':
        return this.closeBlock();
      case 'note':
        return this.readNote(statement.over, statement.label, source);
      case 'arrow':
        return this.readArrow(statement, source);
      case 'prose':
        return this.readProse(statement.text, source);
    }
  }

  private readNote(over: string, text: string, source: SourceLine): void {
    if (EXPORTED_BAND.test(text) || text.trim() === BACKGROUND_NOTE) return this.log.ignore(source);
    const departure = parseDepartureNote(over, text);
    if (departure !== null) this.addArrows(departure, source);
    else this.add({ kind: 'note', source, over: this.names.resolve(over, source), label: toPlainLabel(text) });
  }

  private readArrow(written: WrittenArrow, source: SourceLine): void {
    if (SECOND_ARROW.test(written.label)) refuse(source.line, 'a second message', EXPECTED_ARROW_SYNTAX_HINT);
    const isExchange = written.head === 'double' && isRequestLabel(written.label.split(REPLY_IN_EXCHANGE)[0]!);
    const separator = (isExchange ? REPLY_IN_EXCHANGE : REPLY_ON_SAME_LINE).exec(written.label);
    const first = { ...written, label: written.label.slice(0, separator?.index).replace(SENT_EARLIER_REMARK, '') };
    const arrow = written.head === 'double' ? this.orient(first, source) : first;
    this.addArrows(arrow, source);
    if (separator === null) return;
    this.addArrows({ ...arrow, from: arrow.to, to: arrow.from, label: written.label.slice(separator.index + separator[0].length) }, source);
  }

  /** An arrow with two heads does not show its sender. Proposers send the requests, and receive the replies. */
  private orient(arrow: WrittenArrow, source: SourceLine): WrittenArrow {
    const word = findMessageWord(arrow.label)?.word;
    const isProposer = (lifeline: Lifeline): boolean => namedRoleOf(lifeline) === 'proposer' || /^P\d*$/.test(lifeline.id);
    const [isLeftProposer, isRightProposer] = [arrow.from, arrow.to].map((name) => this.names.resolve(name, source).some(isProposer));
    if (word === undefined || isLeftProposer === isRightProposer) {
      this.log.assume('An arrow with two heads starts at its first actor', source);
      if (word !== undefined) this.log.guess('An arrow with two heads may start at its other end', source, Infinity);
      return arrow;
    }
    this.log.assume('On an arrow with two heads, the proposer sends the request and receives the reply', source);
    const isFromProposer = word === 'decided' || isRequestLabel(arrow.label);
    return isLeftProposer === isFromProposer ? arrow : { ...arrow, from: arrow.to, to: arrow.from };
  }

  private readProse(text: string, source: SourceLine): void {
    const label = toPlainLabel(text);
    if (this.readNarration(label, source)) return;
    const isAboutActor = this.names.find(label.split(/[ :]/)[0]!) !== undefined || /^\p{L}\d+\b/u.test(label);
    const word = findMessageWord(label);
    const hasMessage = word !== null && word.word !== 'decided' && /\d/.test(word.rest) && (isAboutActor || /^!?\(/.test(word.rest));
    // In prose without actors, an arrow means “therefore”.
    const namesActor =
      isAboutActor || label.split(/[^\p{L}\d_]+/u).some((name) => ACTOR_NAME.test(name) || this.names.find(name) !== undefined);
    const hasArrow =
      /^\S+ ?(<*-+[>x]|<-|[→←↔])/.test(label) || (namesActor && /-+>|→/.test(label) && word !== null && word.word !== 'decided');
    if (hasArrow || (hasMessage && !/^\W*(phase|round)/i.test(label))) refuse(source.line, quote(text), EXPECTED_ARROW_SYNTAX_HINT);
    this.add({ kind: 'note', source, over: [], label });
  }

  /** Reads “P1 proposes X”, which announces later arrows, and “A2 rejects it”, which answers the last arrow to A2. */
  private readNarration(label: string, source: SourceLine): boolean {
    const [, name = '', predicate = ''] = NARRATION.exec(label) ?? [];
    if (/^proposes/i.test(predicate)) {
      this.announcements.set(name, source);
      this.add({ kind: 'note', source, over: [], label });
      return true;
    }
    const acceptor = name === '' ? undefined : this.names.find(name);
    const proposer = acceptor && this.unansweredSenders.get(acceptor);
    if (proposer === undefined || CONDITIONAL.test(predicate)) return false;
    this.log.assume('A sentence about an acceptor is its reply to the last request', source);
    this.addArrows({ kind: 'arrow', head: 'single', from: name, to: proposer.id, label: predicate.replace(/^(\w+) ?= ?/, '$1') }, source);
    return true;
  }

  private addArrows(arrow: WrittenArrow, source: SourceLine): void {
    const senders = this.names.resolve(arrow.from, source);
    const receivers = this.names.resolve(arrow.to, source);
    if (senders.length === 0 || receivers.length === 0) refuse(source.line, quote(source.text), EXPECTED_ARROW_SYNTAX_HINT);
    this.arrowCount += senders.length * receivers.length;
    if (this.arrowCount > MAX_SEQUENCE_MESSAGES) refuse(source.line, 'more messages', `at most ${MAX_SEQUENCE_MESSAGES}`);
    const isRequest = isRequestLabel(arrow.label);
    for (const from of senders)
      for (const to of receivers) {
        for (const name of this.announcements.keys()) if (this.names.find(name) === from) this.announcements.delete(name);
        if (this.unansweredSenders.get(from) === to) this.unansweredSenders.delete(from);
        else if (isRequest) this.unansweredSenders.set(to, from);
        this.add({ kind: 'arrow', source, from, to, label: toPlainLabel(arrow.label), hasCross: arrow.head === 'cross' });
      }
  }

  private add(statement: Statement): void {
    (this.blocks.at(-1)?.branches.at(-1) ?? { statements: this.statements }).statements.push(statement);
  }

  private openBlock(keyword: string, source: SourceLine): void {
    if (this.blocks.push({ keyword, branches: [{ source, statements: [] }] }) > MAX_BLOCK_DEPTH)
      refuse(source.line, 'another nested block', `at most ${MAX_BLOCK_DEPTH} levels`);
  }

  private closeBlock(): void {
    const block = this.blocks.pop();
    if (block === undefined) return;
    for (const statement of flattenBlock(block, this.log)) this.add(statement);
  }
}
