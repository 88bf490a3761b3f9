// Collects the errors and warnings found while parsing a lesson.

export interface LessonDiagnostic {
  /** One-based line number. */
  readonly line: number;
  readonly says: string;
}

export const MAX_DIAGNOSTICS = 50;

export class DiagnosticCollector {
  readonly mistakes: LessonDiagnostic[] = [];
  readonly warnings: LessonDiagnostic[] = [];

  error(line: number, message: string): void {
    this.mistakes.push({ line, says: message });
  }

  warn(line: number, message: string): void {
    const last = this.warnings.at(-1);
    if (last?.line !== line || last.says !== message) this.warnings.push({ line, says: message });
  }

  /** Returns the first errors and warnings, sorted by line. */
  result(): { readonly mistakes: readonly LessonDiagnostic[]; readonly warnings: readonly LessonDiagnostic[] } {
    const first = (all: readonly LessonDiagnostic[]): LessonDiagnostic[] =>
      [...all].sort((a, b) => a.line - b.line).slice(0, MAX_DIAGNOSTICS);
    return { mistakes: first(this.mistakes), warnings: first(this.warnings) };
  }
}
