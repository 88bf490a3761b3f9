// Parses another program's vector clock log in ShiViz format into causally ordered events. Each event has a description line and a line
// with its host and clock, in either order.
import { ok, refuse, type Result } from '../../base/result.ts';
import { grouped } from '../../base/units.ts';

export interface OtherEvent {
  readonly host: string;
  readonly says: string;
  /** Indexes of the events on other hosts from which this event received a message. */
  readonly from: readonly number[];
}

export interface OtherLog {
  readonly hosts: readonly string[];
  readonly events: readonly OtherEvent[];
}

export const OTHER_LOG_LIMITS = { events: 2_000, hosts: 50 } as const;

const CLOCK = /^\s*(\S+)\s+(\{.*\})\s*$/;
const HEAD = 20_000;

/** Whether one of the first lines has a host and a vector clock that includes that host. */
export const looksLikeOtherLog = (text: string): boolean =>
  text
    .slice(0, HEAD)
    .split(/[\r\n]+/, 12)
    .some((l) => clockIn(l) !== null);

interface Clocked {
  readonly host: string;
  readonly clock: ReadonlyMap<string, number>;
}

function clockIn(line: string): Clocked | null {
  const [, host, json] = CLOCK.exec(line) ?? [];
  if (host === undefined || json === undefined || json.length > HEAD) return null;
  try {
    const clock = new Map(Object.entries(JSON.parse(json) as Record<string, unknown>));
    const counts = [...clock.values()].every((n) => Number.isSafeInteger(n) && (n as number) >= 0);
    return counts && clock.has(host) ? { host, clock: clock as Map<string, number> } : null;
  } catch {
    return null;
  }
}

interface Found extends Clocked {
  readonly says: string;
  readonly line: number;
}

/** Parses a text accepted by `looksLikeExternalLog`. */
export function readOtherLog(text: string): Result<OtherLog> {
  const found = foundIn(text);
  if (found.length > OTHER_LOG_LIMITS.events)
    return refuse(`The log has ${grouped(found.length)} events; expected at most ${grouped(OTHER_LOG_LIMITS.events)}. Bring a part of it.`);
  const hosts = [...new Set(found.map((e) => e.host))];
  if (hosts.length > OTHER_LOG_LIMITS.hosts)
    return refuse(`The log has ${hosts.length} hosts; expected at most ${OTHER_LOG_LIMITS.hosts}.`);
  const inOrder = keepsOrder(found) ? found : ordered(found);
  const places = new Map<string, number>();
  for (const [i, { host, clock, line }] of inOrder.entries()) {
    const name = `${host} ${clock.get(host)}`;
    if (places.has(name)) return refuse(`Line ${line}: found event ${clock.get(host)} of ${host} a second time; expected it once.`);
    places.set(name, i);
  }
  const known = new Map<string, ReadonlyMap<string, number>>();
  const events = inOrder.map(({ host, clock, says }): OtherEvent => {
    const before = known.get(host);
    known.set(host, clock);
    const news = [...clock].filter(([other, n]) => other !== host && n > (before?.get(other) ?? 0));
    const causes = news.flatMap(([other, n]) => places.get(`${other} ${n}`) ?? []);
    // Drop causes that are known transitively through another cause.
    const direct = causes.filter((c) => !causes.some((d) => d !== c && knows(inOrder[d]!, inOrder[c]!)));
    return { host, says, from: direct };
  });
  return ok({ hosts, events });
}

/** Whether every event comes after all its causes. */
function keepsOrder(found: readonly Found[]): boolean {
  const past = new Map<string, number>();
  return found.every(({ host, clock }) => {
    past.set(host, Math.max(past.get(host) ?? 0, clock.get(host)!));
    return [...clock].every(([other, n]) => n <= (past.get(other) ?? 0));
  });
}

/** Sorts by the sum of the vector clock, which is always higher for an effect than for its cause. */
const ordered = (found: readonly Found[]): readonly Found[] =>
  found
    .map((event) => ({ event, sum: [...event.clock.values()].reduce((a, b) => a + b, 0) }))
    .sort((a, b) => a.sum - b.sum)
    .map(({ event }) => event);

const knows = (later: Clocked, earlier: Clocked): boolean => (later.clock.get(earlier.host) ?? 0) >= earlier.clock.get(earlier.host)!;

// Descriptions precede their clocks if the first clock has a line above it other than a ShiViz regular expression. Otherwise they follow.
function foundIn(text: string): readonly Found[] {
  const lines = text.split('\n');
  const start = lines[0]?.includes('(?<') === true ? 2 : 0;
  const clocks = lines.flatMap((l, i) => {
    const clocked = i < start ? null : clockIn(l);
    return clocked === null ? [] : [{ ...clocked, line: i + 1 }];
  });
  const above = clocks.length > 0 && lines.slice(start, clocks[0]!.line - 1).some((l) => l.trim() !== '');
  return clocks.map((c) => ({ ...c, says: (lines[above ? c.line - 2 : c.line] ?? '').trim() }));
}
