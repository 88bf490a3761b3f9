// Collects what the reader of a sequence ignores and assumes.
import { formatWordList } from '../../../../base/index.ts';
import { toIgnoredLine, type SourceLine } from '../../../../core/syntax/source-line.ts';
import type { GuessedCluster } from '../cluster-choices.ts';
import type { Guess, ReadingCaveats, UnreadNote } from '../sequence.ts';
import type { ActorList } from './actors.ts';
import type { Note } from './diagram.ts';
import { listNoteSubjects } from './notes.ts';
import type { OutcomeHint } from './outcome-hints.ts';

export class ReadingLog {
  /** Keyed by number and text, because one line can hold several statements. */
  private readonly ignored = new Map<string, SourceLine>();
  /** The lines to which each sentence applies. */
  private readonly assumed = new Map<string, Set<number>>();
  private readonly unchecked = new Map<number, OutcomeHint | null>();
  private readonly unreadNotes: UnreadNote[] = [];
  private readonly assumedLosses = new Set<number>();
  private readonly skipped = new Set<number>();
  private readonly late = new Set<number>();
  private readonly guesses: Guess[] = [];
  private guessedCluster: GuessedCluster | null = null;

  markUnchecked({ line }: SourceLine, hint: OutcomeHint | null = null): void {
    this.unchecked.set(line, hint ?? this.unchecked.get(line) ?? null);
  }

  markUnread(note: Note, { lifelines, byLifeline }: ActorList, hint: OutcomeHint | null = null): void {
    const { source, label, isMessage } = note;
    this.markUnchecked(source, hint);
    if (isMessage === true) return;
    const actors = listNoteSubjects(note, lifelines, hint).flatMap((lifeline) => byLifeline.get(lifeline) ?? []);
    this.unreadNotes.push({ line: source.line, text: label.replaceAll('\n', ' '), actors });
  }

  markLate({ line }: SourceLine, overtaker: SourceLine): void {
    this.late.add(line);
    this.assume(`The replies show that a request of line ${line} arrives after line ${overtaker.line}`);
  }

  markSkipped({ line }: SourceLine): void {
    this.skipped.add(line);
  }

  /** `sentence` has no final period. The guess affects the lines up to `lastLine`. */
  guess(sentence: string, { line }: SourceLine, lastLine = line): void {
    this.guesses.push({ description: `${sentence}.`, firstLine: line, lastLine });
  }

  guessCluster(cluster: GuessedCluster): void {
    this.guessedCluster = cluster;
  }

  guessLoss(message: SourceLine): void {
    this.assumedLosses.add(message.line);
    this.guess(`The message on line ${message.line} may not be lost`, message, Infinity);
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

  listCaveats(): ReadingCaveats {
    const uncheckedLines = [...this.unchecked.keys()].sort((a, b) => a - b);
    return {
      uncheckedLines,
      unreadNotes: this.unreadNotes,
      successLines: uncheckedLines.filter((line) => this.unchecked.get(line) === 'success'),
      obstacleLines: uncheckedLines.filter((line) => this.unchecked.get(line) === 'obstacle'),
      violationLines: uncheckedLines.filter((line) => this.unchecked.get(line) === 'violation'),
      assumedLossLines: [...this.assumedLosses],
      skippedLines: [...this.skipped],
      lateLines: [...this.late],
      guesses: this.guesses,
      guessedCluster: this.guessedCluster,
    };
  }

  listAssumptions(): string[] {
    return [...this.assumed].map(([sentence, lines]) =>
      lines.size === 0
        ? `${sentence}.`
        : `${sentence} (${lines.size === 1 ? 'line' : 'lines'} ${formatWordList([...lines].map(String), 12)}).`,
    );
  }
}
