// Collects the errors and warnings found while parsing a lesson.
import { truncateText } from '../../../../base/index.ts';

export interface LessonDiagnostic {
  /** One-based line number. */
  readonly line: number;
  readonly message: string;
}

export const MAX_DIAGNOSTICS = 50;

/** Shortens a text to one line, for quoting in an error or warning. */
export const truncateForDiagnostic = (text: string): string => truncateText(text, 60).replaceAll('\n', ' ');

export class DiagnosticCollector {
  readonly errors: LessonDiagnostic[] = [];
  readonly sharingErrors: LessonDiagnostic[] = [];
  readonly warnings: LessonDiagnostic[] = [];

  error(line: number, message: string): void {
    this.errors.push({ line, message });
  }

  preventSharing(line: number, message: string): void {
    this.sharingErrors.push({ line, message });
  }

  warn(line: number, message: string): void {
    const last = this.warnings.at(-1);
    if (last?.line !== line || last.message !== message) this.warnings.push({ line, message });
  }

  /** Returns the first errors and warnings, sorted by line. */
  result(): Readonly<Record<'errors' | 'sharingErrors' | 'warnings', readonly LessonDiagnostic[]>> {
    const first = (all: readonly LessonDiagnostic[]): LessonDiagnostic[] =>
      [...all].sort((a, b) => a.line - b.line).slice(0, MAX_DIAGNOSTICS);
    return { errors: first(this.errors), sharingErrors: first(this.sharingErrors), warnings: first(this.warnings) };
  }
}
