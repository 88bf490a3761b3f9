// Which engine made a trace, by its first line.
import { ENGINE_VERSION, TRACE_FORMAT } from '../../core/trace/version.ts';

/** The engine that a trace names in its first line. A text that is no trace, or a broken one, is for today’s, which says what is wrong. */
export function engineOf(text: string): number {
  if (!isTrace(text)) return ENGINE_VERSION;
  try {
    const { engine } = JSON.parse(firstLine(text)) as { readonly engine?: unknown };
    return Number.isSafeInteger(engine) ? (engine as number) : ENGINE_VERSION;
  } catch {
    return ENGINE_VERSION;
  }
}

/** Whether a text is meant as a trace, and not as a scenario: by its first line, whose fields may stand in any order. */
export const isTrace = (text: string): boolean => firstLine(text).includes(`"${TRACE_FORMAT}"`);

function firstLine(text: string): string {
  const end = text.indexOf('\n');
  return end < 0 ? text : text.slice(0, end);
}
