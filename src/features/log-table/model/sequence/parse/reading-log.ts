// Collects what the reader of a sequence ignores and assumes.
import { formatWordList } from '../../../../../base/index.ts';
import { toIgnoredLine, type SourceLine } from '../../../../../core/table/table-source.ts';

export class ReadingLog {
  /** Keyed by number and text, because one line can hold several statements. */
  private readonly ignored = new Map<string, SourceLine>();
  /** The lines to which each sentence applies. */
  private readonly assumed = new Map<string, Set<number>>();
  private readonly unchecked = new Set<number>();

  markUnchecked({ line }: SourceLine): void {
    this.unchecked.add(line);
  }

  ignore(source: SourceLine): void {
    this.ignored.set(`${source.line} ${source.text}`, toIgnoredLine(source));
  }

  /** `sentence` has no final period, because the line numbers follow it. */
  assume(sentence: string, source?: SourceLine): void {
    const lines = this.assumed.get(sentence) ?? new Set<number>();
    if (source !== undefined) lines.add(source.line);
    this.assumed.set(sentence, lines);
  }

  listIgnoredLines(): SourceLine[] {
    return [...this.ignored.values()].sort((a, b) => a.line - b.line);
  }

  listUncheckedLines(): number[] {
    return [...this.unchecked].sort((a, b) => a - b);
  }

  listAssumptions(): string[] {
    return [...this.assumed].map(([sentence, lines]) =>
      lines.size === 0
        ? `${sentence}.`
        : `${sentence} (${lines.size === 1 ? 'line' : 'lines'} ${formatWordList([...lines].map(String), 12)}).`,
    );
  }
}
