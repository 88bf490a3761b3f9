// Turns the names in a diagram into lifelines. In Mermaid, each distinct name is one lifeline; plain lines may vary a name or list several.
import { formatWordList } from '../../../../base/index.ts';
import { quote, refuse, type SourceLine } from '../../../../core/syntax/source-line.ts';
import { toPlainLabel } from './diagram-lines.ts';
import type { WrittenDiagram } from './diagram-syntax.ts';
import type { Lifeline } from './diagram.ts';
import { isGroup, namedRoleOf } from './lifeline-names.ts';
import type { ReadingLog } from './reading-log.ts';

const MAX_LIFELINES = 30;
const COMMA = /,(?: and(?= ))?(?![^(]*\))/;
const LIST_SEPARATOR = /(?:[,&/]| and )(?![^(]*\))/;
/** Such as `DC1-3`, which is a node's name as often as a range. */
const HYPHENATED_NUMBERS = /^\p{L}+\d-\d$/u;

/** Such as `A1..A12` and `A1-3`. `DC1-12` is one name. */
const NAME_RANGE = /^(\p{L}+)(\d) ?(?:\.{2,3} ?\1?|[-–~] ?(?:\1|(?=\d$)))(\d{1,3})$/u;

const toId = (name: string): string =>
  name
    .normalize('NFKC')
    .trim()
    .replace(/^"([^"]*)"$/, '$1');
const NUMBERED_NAME = /^\p{L}+\d+$/u;
/** Returns `A0` for every name such as A1 and A2. */
const seriesOf = (name: string): string => name.replace(/\d+$/, '0');
const keyOf = (name: string): string => name.replace(/[\s_]/g, '');

export class LifelineList {
  readonly lifelines: Lifeline[] = [];
  private readonly log: ReadingLog;
  private readonly dialect: WrittenDiagram['dialect'];
  /** The IDs in all declarations and at the ends of all arrows. */
  private readonly writtenIds = new Set<string>();

  constructor({ dialect, statements }: WrittenDiagram, log: ReadingLog) {
    this.log = log;
    this.dialect = dialect;
    // A declaration may follow the first use of its lifeline.
    for (const statement of statements) {
      if (statement.kind === 'participant') this.addDeclared(toId(statement.id), statement.alias, statement.source);
      if (statement.kind === 'arrow') this.writtenIds.add(toId(statement.from)).add(toId(statement.to));
    }
  }

  /** Finds a lifeline by its ID or its label, also in another spelling. */
  find(name: string): Lifeline | undefined {
    return (
      this.findById(name) ??
      this.lifelines.find(({ id }) => keyOf(id) === keyOf(name)) ??
      this.lifelines.find(({ label }) => keyOf(label) === keyOf(name) || label.replace(/^(acceptor|proposer|learner) /i, '') === name) ??
      this.lifelines.find(({ id }) => name.length > 1 && id.toLowerCase() === name.toLowerCase())
    );
  }

  /** Returns the lifelines at one end of an arrow or under a note, and adds the new ones. */
  resolve(names: string, source: SourceLine): Lifeline[] {
    const isInArrow = this.writtenIds.has(toId(names));
    const ids = this.listIds(names, source);
    if (isInArrow && this.dialect === 'plain') this.checkNewNames(ids, source);
    return ids.map((id) => this.findById(id) ?? this.resolveNewId(id, source, isInArrow));
  }

  /** Plain lines declare no actors, so a stray word at the end of an arrow would become one, as in `A2 only` or `A1, A2, etc`. */
  private checkNewNames(ids: readonly string[], source: SourceLine): void {
    const newIds = ids.filter((id) => this.find(id) === undefined);
    if (newIds.length === 0) return;
    const names = [...this.writtenIds].flatMap((written) => splitNames(withoutBrackets(written)));
    const isLowerCase = (word: string): boolean => !/^[\p{Lu}\p{Lo}\d]/u.test(word);
    const isInSeries = (word: string): boolean => NUMBERED_NAME.test(word) && names.some((name) => seriesOf(name) === seriesOf(word));
    for (const id of newIds) {
      const lifeline = { id, label: id, isOnlyInNotes: false };
      const statesRole = namedRoleOf(lifeline) !== null || isGroup(lifeline);
      const withoutRemark = id.replace(/ ?\(.*\)$/, '');
      const words = withoutRemark.split(' ');
      const addsRemark = withoutRemark !== id && names.includes(withoutRemark);
      const hasName = words.some((word) => names.includes(word)) || (words.some(isInSeries) && words.some(isLowerCase));
      const addsWords = words.length > 1 && hasName;
      const couldBeProse = !/\d/.test(id) && (isLowerCase(id) || (id === ids[0] && id.length > 1));
      const isOddInList = couldBeProse && ids.some((other) => NUMBERED_NAME.test(other)) && !this.writtenIds.has(id);
      if (addsRemark || (!statesRole && (addsWords || isOddInList)))
        refuse(
          source.line,
          `${quote(id)} in place of an actor`,
          'only names around the arrow, as in “P1 -> A1, A2: Prepare(3)”. If it is an actor, declare it with “participant”',
        );
    }
  }

  private findById(id: string): Lifeline | undefined {
    return this.lifelines.find((lifeline) => lifeline.id === id);
  }

  private addDeclared(id: string, alias: string | null, source: SourceLine): void {
    const lifeline = { id, label: toPlainLabel(alias ?? id), isOnlyInNotes: false };
    const index = this.lifelines.findIndex((other) => other.id === id);
    this.writtenIds.add(id);
    if (index < 0) this.add(lifeline, source);
    else if (alias !== null) this.lifelines[index] = lifeline;
  }

  private add(lifeline: Lifeline, source: SourceLine): Lifeline {
    if (this.lifelines.push(lifeline) > MAX_LIFELINES) refuse(source.line, 'another participant', `at most ${MAX_LIFELINES}`);
    return lifeline;
  }

  private resolveNewId(id: string, source: SourceLine, isInArrow: boolean): Lifeline {
    const similar = this.find(id);
    if (similar !== undefined) {
      if (this.dialect !== 'mermaid' || !this.writtenIds.has(id)) return similar;
      const both = `${quote(id)} and ${quote(similar.id)}`;
      this.log.assume(`${both} are different actors, as Mermaid draws them`, source);
      // Another acceptor changes the majority, also for earlier lines.
      this.log.guess(`${both} may be the same actor`, { ...source, line: 1 }, Infinity);
    }
    return this.add({ id, label: id, isOnlyInNotes: !isInArrow }, source);
  }

  private listIds(names: string, source: SourceLine): string[] {
    if (this.findById(toId(names)) !== undefined) return [toId(names)];
    const isInMermaid = this.dialect === 'mermaid';
    const list = isInMermaid ? names : withoutBrackets(names);
    const items = list.normalize('NFKC').split(COMMA).map(toId);
    return items.flatMap((id) => {
      if (this.findById(id) !== undefined) return id;
      const members = splitNames(id);
      if (id === '' || this.dialect === 'plain') return members;
      if (!this.standsFor(id, members)) return id;
      this.log.assume(`${quote(id)} stands for ${formatWordList(members, MAX_LIFELINES)}`, source);
      return members;
    });
  }

  /** Mermaid has no lists, so authors draw one lifeline such as `S1 & S2` for several. `eu/west` and `R&D` are single names. */
  private standsFor(id: string, members: readonly string[]): boolean {
    if (members.length < 2) return false;
    const knownCount = members.filter((member) => this.writtenIds.has(member)).length;
    if (knownCount > 1 || (/ (&|and) /.test(id) && (knownCount > 0 || this.dialect !== 'mermaid'))) return true;
    if (HYPHENATED_NUMBERS.test(id)) return ![...this.writtenIds].some((other) => other !== id && HYPHENATED_NUMBERS.test(other));
    const isNumbered = new Set(members.map((member) => member.replace(/(?<=\p{L} ?)\d+$/u, '0'))).size === 1;
    return isNumbered || members.every((member) => /^[A-G]$/.test(member));
  }
}

const withoutBrackets = (list: string): string => toId(list).replace(/^[{[(](.*)[}\])]$/, '$1');

/** Splits a list such as `A1 and A2`, `A1/A2` or `A1..A3`. */
function splitNames(list: string): string[] {
  const names = list.split(LIST_SEPARATOR).map(toId);
  return names.flatMap((name) => {
    const [, prefix, first, last] = NAME_RANGE.exec(name) ?? [];
    if (prefix === undefined || Number(last) <= Number(first)) return name === '' ? [] : [name];
    return Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) => `${prefix}${Number(first) + i}`);
  });
}
