// The inspection of a call as text.
import { pluralize } from '../../base/index.ts';
import type { CallInspection } from '../../consensus/rule-code.ts';

export function listConsoleLines({ printed, omittedLines }: CallInspection): readonly string[] {
  if (omittedLines === 0) return printed;
  return [...printed, `… and ${pluralize(omittedLines, 'more line')}. Only the first ${printed.length} are shown.`];
}

/** Puts the slips before the description of a call, because they are its likely cause, and the console output after it. */
export function formatInspectedCall(description: string, inspection: CallInspection): string {
  const output = listConsoleLines(inspection).map((line) => `  ${line}`);
  const slips = inspection.slips.map(({ message }) => message);
  return [...slips, description, ...(output.length === 0 ? [] : ['Console output:', ...output])].join('\n');
}
