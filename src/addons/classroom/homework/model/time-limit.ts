import { errorResult, formatTime, ok, type Micros, type Result } from '../../../../base/index.ts';
import { readMicros } from '../../../../core/syntax/token-reader.ts';

/** Parses a time limit in milliseconds, or '' for none. A comma before three digits is refused, because it may separate thousands. */
export function parseTimeLimit(typed: string): Result<Micros | null> {
  const text = typed.trim();
  if (text === '') return ok(null);
  const isNumber = /^(\d{1,8}(\.\d{0,3}|,\d{0,2})?|[.,]\d{1,2})$/.test(text);
  const micros = isNumber ? readMicros(`${Number(text.replace(',', '.'))}ms`) : null;
  return micros !== null && micros > 0 ? ok(micros) : errorResult('Enter a time above 0 in milliseconds, such as 1500 or 1.5.');
}

const formatMillis = (micros: Micros): string => `${formatTime(micros).replace(/\.?0+$/, '')} ms`;

/** States the limit as the teacher entered it, and in the times that the rest of the page shows. `by` is the deadline. */
export const describeTimeLimit = (startAt: Micros, by: Micros): string =>
  `Time limit: ${formatMillis(Math.max(0, by - startAt))} of simulated time, from ${formatMillis(startAt)} until ${formatMillis(by)}.`;

export const describeTimeLeft = (now: Micros, by: Micros): string =>
  now <= by ? `Time left: ${formatMillis(by - now)}` : `${formatMillis(now - by)} past the limit`;
