// Parses another program's vector clock log in ShiViz format into causally ordered events. Each event has a description line and a line
// with its host and clock, in either order.
import { ok, errorResult, type Result } from '../../base/result.ts';
import { formatInteger } from '../../base/units.ts';

interface ExternalLogEvent {
  readonly host: string;
  readonly says: string;
  /** Indexes of the events on other hosts from which this event received a message. */
  readonly from: readonly number[];
}

export interface VectorClockLog {
  readonly hosts: readonly string[];
  readonly events: readonly ExternalLogEvent[];
}

const EXTERNAL_LOG_LIMITS = { events: 2_000, hosts: 50 } as const;

const CLOCK_LINE = /^\s*(\S+)\s+(\{.*\})\s*$/;
const MAX_SCAN_LENGTH = 20_000;

/** Whether one of the first lines has a host and a vector clock that includes that host. */
export const looksLikeVectorClockLog = (text: string): boolean =>
  text
    .slice(0, MAX_SCAN_LENGTH)
    .split(/[\r\n]+/, 12)
    .some((l) => parseClockLine(l) !== null);

interface ClockLine {
  readonly host: string;
  readonly clock: ReadonlyMap<string, number>;
}

function parseClockLine(line: string): ClockLine | null {
  const [, host, json] = CLOCK_LINE.exec(line) ?? [];
  if (host === undefined || json === undefined || json.length > MAX_SCAN_LENGTH) return null;
  try {
    const clock = new Map(Object.entries(JSON.parse(json) as Record<string, unknown>));
    const counts = [...clock.values()].every((n) => Number.isSafeInteger(n) && (n as number) >= 0);
    return counts && clock.has(host) ? { host, clock: clock as Map<string, number> } : null;
  } catch {
    return null;
  }
}

interface RawEvent extends ClockLine {
  readonly says: string;
  readonly line: number;
}

/** Parses text accepted by `looksLikeVectorClockLog`. */
export function parseVectorClockLog(text: string): Result<VectorClockLog> {
  const found = scanEvents(text);
  if (found.length > EXTERNAL_LOG_LIMITS.events)
    return errorResult(
      `The log has ${formatInteger(found.length)} events; expected at most ${formatInteger(EXTERNAL_LOG_LIMITS.events)}. Open a shorter part of the log.`,
    );
  const hosts = [...new Set(found.map((e) => e.host))];
  if (hosts.length > EXTERNAL_LOG_LIMITS.hosts)
    return errorResult(`The log has ${hosts.length} hosts; expected at most ${EXTERNAL_LOG_LIMITS.hosts}.`);
  const inOrder = isCausallyOrdered(found) ? found : sortCausally(found);
  const indexByName = new Map<string, number>();
  for (const [i, { host, clock, line }] of inOrder.entries()) {
    const name = `${host} ${clock.get(host)}`;
    if (indexByName.has(name))
      return errorResult(`Line ${line}: found event ${clock.get(host)} of ${host} a second time; expected it once.`);
    indexByName.set(name, i);
  }
  const known = new Map<string, ReadonlyMap<string, number>>();
  const events = inOrder.map(({ host, clock, says }): ExternalLogEvent => {
    const before = known.get(host);
    known.set(host, clock);
    const advanced = [...clock].filter(([other, n]) => other !== host && n > (before?.get(other) ?? 0));
    const causes = advanced.flatMap(([other, n]) => indexByName.get(`${other} ${n}`) ?? []);
    // Keep only direct causes: drop any event that happened before another cause in the list.
    const direct = causes.filter((c) => !causes.some((d) => d !== c && knows(inOrder[d]!, inOrder[c]!)));
    return { host, says, from: direct };
  });
  return ok({ hosts, events });
}

/** Whether every event comes after all its causes. */
function isCausallyOrdered(found: readonly RawEvent[]): boolean {
  const past = new Map<string, number>();
  return found.every(({ host, clock }) => {
    past.set(host, Math.max(past.get(host) ?? 0, clock.get(host)!));
    return [...clock].every(([other, n]) => n <= (past.get(other) ?? 0));
  });
}

/** Sorts by the sum of the vector clock, which is always higher for an effect than for its cause. */
const sortCausally = (found: readonly RawEvent[]): readonly RawEvent[] =>
  found
    .map((event) => ({ event, sum: [...event.clock.values()].reduce((a, b) => a + b, 0) }))
    .sort((a, b) => a.sum - b.sum)
    .map(({ event }) => event);

const knows = (later: ClockLine, earlier: ClockLine): boolean => (later.clock.get(earlier.host) ?? 0) >= earlier.clock.get(earlier.host)!;

// Detects the line order: descriptions precede their clocks if a line other than a ShiViz regex comes before the first clock.
function scanEvents(text: string): readonly RawEvent[] {
  const lines = text.split('\n');
  const start = lines[0]?.includes('(?<') === true ? 2 : 0;
  const clocks = lines.flatMap((l, i) => {
    const clocked = i < start ? null : parseClockLine(l);
    return clocked === null ? [] : [{ ...clocked, line: i + 1 }];
  });
  const above = clocks.length > 0 && lines.slice(start, clocks[0]!.line - 1).some((l) => l.trim() !== '');
  return clocks.map((c) => ({ ...c, says: (lines[above ? c.line - 2 : c.line] ?? '').trim() }));
}
