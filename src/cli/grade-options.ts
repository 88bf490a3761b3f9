// The gradebook options of `synod grade`.
import { MAX_POINTS, parsePoints } from '../core/scenario/assignment.ts';
import type { DecimalSign } from '../features/homework/gradebook/grade-cells.ts';
import { LEGACY_ENCODING_NAMES, type LegacyEncoding } from '../features/homework/gradebook/legacy-encodings.ts';
import { parseChoiceOption, parseTextOption, throwInvalidValue, type ParsedOption } from './arguments.ts';

export interface GradebookOptions {
  readonly gradebook?: string;
  readonly marks?: string;
  readonly column?: string;
  readonly feedbackColumn?: string;
  readonly maxGrade?: number;
  readonly scaleTo?: number;
  readonly decimalSign?: DecimalSign;
  readonly lockedValue?: string;
  readonly replace?: boolean;
  readonly encoding?: LegacyEncoding;
  readonly nameColumns?: readonly string[];
  readonly matches?: readonly { readonly submission: string; readonly student: string }[];
}

/** Returns null for an option of another command. `before` holds the earlier values of the options that can be repeated. */
export function readGradebookOption(option: ParsedOption, before: GradebookOptions = {}): GradebookOptions | null {
  const grade = (): number => parsePoints(option.value ?? '') || throwInvalidValue(option, `a number above 0, up to ${MAX_POINTS}`);
  switch (option.name) {
    case '--gradebook':
      return { gradebook: parseTextOption(option, 'file') };
    case '--marks':
      return { marks: parseTextOption(option, 'file') };
    case '--column':
      return { column: parseTextOption(option, 'header') };
    case '--feedback-column':
      return { feedbackColumn: parseTextOption(option, 'header') };
    case '--name-column':
      return { nameColumns: [...(before.nameColumns ?? []), parseTextOption(option, 'header')] };
    case '--max-grade':
      return { maxGrade: grade() };
    case '--scale-to':
      return { scaleTo: grade() };
    case '--decimal':
      return { decimalSign: parseChoiceOption(option, ['point', 'comma']) === 'point' ? '.' : ',' };
    case '--locked':
      return { lockedValue: parseTextOption(option, 'text') };
    case '--encoding':
      return { encoding: parseChoiceOption(option, LEGACY_ENCODING_NAMES) };
    case '--match': {
      const [, submission, student] = /^(.+)=(.+)$/.exec(option.value ?? '') ?? throwInvalidValue(option, 'SUBMISSION=STUDENT');
      return { matches: [...(before.matches ?? []), { submission: submission!.trim().normalize(), student: student!.trim().normalize() }] };
    }
    default:
      return null;
  }
}

export function findGradebookUsageProblem(out: string | null, options: GradebookOptions = {}): string | null {
  const { gradebook, marks: _marks, encoding: _encoding, nameColumns, matches, ...fillOptions } = options;
  if (out === '-') return '--out cannot be standard output, which receives the grades; expected a file.';
  if ((out !== null || Object.keys(fillOptions).length > 0) && (gradebook === undefined || out === null))
    return 'To fill in a gradebook, give both --gradebook and --out.';
  return gradebook === undefined && (nameColumns ?? matches) !== undefined ? '--match and --name-column need --gradebook.' : null;
}
