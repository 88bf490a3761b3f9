import { parseJsonLines } from '../../core/trace/read-lines.ts';
import { TRACE_FORMAT } from '../../core/trace/version.ts';
import { ENGINE_VERSION } from '../../core/sim/engines.ts';

/** Returns the engine version in a trace's first line. For any other text, returns the current engine, which reports the error. */
export function detectTraceEngine(text: string): number {
  if (!isTraceText(text)) return ENGINE_VERSION;
  try {
    const [header] = parseJsonLines(text);
    const engine = header!['engine'];
    return Number.isSafeInteger(engine) ? (engine as number) : ENGINE_VERSION;
  } catch {
    return ENGINE_VERSION;
  }
}

/** Distinguishes a trace from a scenario by the format name in the first line, regardless of field order. */
export const isTraceText = (text: string): boolean => firstLine(text).includes(`"${TRACE_FORMAT}"`);

function firstLine(text: string): string {
  const end = text.indexOf('\n');
  return end < 0 ? text : text.slice(0, end);
}
