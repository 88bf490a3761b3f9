// `synod explore`: model-checks every ordering of events from a point in a scenario. Prints the result as text or JSON, and can write each
// history as a branch of a trace.
import { plural } from '../base/words.ts';
import { onlyTitle } from '../core/history/about.ts';
import type { Run } from '../core/history/run.ts';
import { isTrace } from '../runtime/engines/engine-of.ts';
import { DEFAULT_STATES, FAULT_WORDS, FAULTS, NO_FAULTS, type Bounds } from '../core/search/bounds.ts';
import type { Explored, Shown } from '../features/explore/model/explore.ts';
import { begin, type Begun } from '../features/explore/model/inquiry.ts';
import { sayAct } from '../features/explore/model/say-act.ts';
import { termsOf, type Terms } from '../core/sim/terms.ts';
import type { Course } from '../core/trace/exports/executed.ts';
import { ENGINE_VERSION, writeTrace } from '../core/trace/trace-file.ts';
import { Refused } from '../runtime/host/refused.ts';
import { openSource, type Opened } from '../runtime/traces/opened.ts';
import { EXIT, type Exit, type Options } from './command-line.ts';
import { BOUNDS, type BoundName } from './help.ts';
import { print, writeTexts } from './output.ts';
import { paced, type Pace } from './pace.ts';
import { sourceWithEngine } from './scenario-source.ts';

export async function exploreCommand(o: Options): Promise<Exit> {
  const { title, course } = await openToday(o.files[0]!);
  const event = o.event ?? course.events;
  if (event > course.events) throw new Refused(`--event is ${event}; expected at most ${course.events}, where the scenario ends.`);
  const { begun, explored } = await paced('explore', o.progress, async (pace) => {
    const begun = start(o, { ...course, events: event });
    const explored = await drive(begun, pace);
    if (o.out !== null) await writeTexts(o.out, [writeTrace(asRun(title, course, event, explored), new Map())], pace);
    return { begun, explored };
  });
  if (o.json) print(JSON.stringify(asJson(begun, explored)));
  else if (o.out !== '-') print(inWords(title, begun, explored, o.events));
  return explored.end === 'violation' ? EXIT.found : EXIT.done;
}

async function openToday(name: string): Promise<Opened> {
  const source = await sourceWithEngine(name);
  const { engine } = source;
  if (engine < ENGINE_VERSION && !isTrace(source.text))
    throw new Refused(
      `${name} needs engine ${engine}, but the model checker supports only engine ${ENGINE_VERSION}. Save it as a trace with \`synod run\`, then convert the trace with \`synod move\`.`,
    );
  if (engine < ENGINE_VERSION)
    throw new Refused(`${name} is a run of engine ${engine}; expected one of today’s engine, ${ENGINE_VERSION}. \`synod move\` moves it.`);
  return openSource(source);
}

function start(o: Options, { header, journal, events: event }: Course): Begun {
  const given: Partial<Record<keyof Bounds, number>> = {};
  for (const [name, n] of Object.entries(o.bounds)) given[BOUNDS[name as BoundName]] = n;
  const bounds = { ...NO_FAULTS, states: DEFAULT_STATES, slots: null, ...given };
  const work = begin({ header, journal, event, bounds, condition: o.can });
  for (;;) {
    const piece = work.next();
    if (piece.done !== true) continue;
    if (!piece.value.ok) throw new Refused(piece.value.error);
    return piece.value.value;
  }
}

async function drive({ work, bounds }: Begun, pace: Pace): Promise<Explored> {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
    pace.at(value.states, bounds.states);
    if (pace.due()) await pace.rest();
  }
}

function inWords(title: string, begun: Begun, explored: Explored, steps: boolean): string {
  const { bounds, firstSlot, condition } = begun;
  const lines = [
    `${title}: ${plural(begun.nodes, 'node')}`,
    `Messages arrive in any order, late or never${furthermore(bounds)}.`,
    '',
    ended(explored),
  ];
  for (let slot = firstSlot; slot <= bounds.slots; slot++) {
    const entries = explored.shown.filter((s) => s.what.kind === 'chosen' && s.what.slot === slot);
    lines.push(
      '',
      termsOf(
        begun,
      )`Slot ${slot} can still hold${entries.length === 0 ? ` ${explored.end === 'every' ? 'nothing' : 'nothing that was found yet'}` : ''}`,
    );
    for (const s of entries) lines.push(...told(s, steps));
  }
  lines.push('');
  const violation = explored.shown.find((s) => s.what.kind === 'violation');
  if (violation !== undefined) lines.push('A check can fail', ...told(violation, steps));
  else lines.push(explored.end === 'every' ? 'No check can fail.' : 'No check has failed so far.');
  const answer = explored.shown.find((s) => s.what.kind === 'condition');
  if (answer !== undefined) lines.push('', `“${condition}” can come`, ...told(answer, steps));
  else if (condition !== null) lines.push('', `“${condition}” ${explored.end === 'every' ? 'cannot come' : 'has not come so far'}.`);
  if (explored.unconfirmed > 0)
    lines.push('', `${plural(explored.unconfirmed, 'thing')} more can come by the rules, but not with the time-outs of this run.`);
  return lines.join('\n');
}

function furthermore(bounds: Bounds): string {
  const more = FAULTS.filter((f) => bounds[f] > 0).map((f) => `${FAULT_WORDS[f].label.toLowerCase()} up to ${bounds[f]}`);
  return more.length === 0 ? '' : `; ${more.join(', ')}`;
}

function ended({ end, states, tried }: Explored): string {
  const so = `${plural(states, 'state')}, ${plural(tried, 'step')} tried`;
  if (end === 'every') return `Complete: ${so}.`;
  return end === 'violation' ? `Ended where a check fails: ${so}.` : `Stopped at ${so}: more may be possible.`;
}

function told({ what, acts }: Shown, steps: boolean): string[] {
  const name =
    what.kind === 'chosen' ? what.entry : what.kind === 'violation' ? `${what.violation.invariant}: ${what.violation.says}` : 'yes';
  const head = `  ${name}   after ${plural(acts.length, 'step')}`;
  return steps ? [head, ...acts.map((a, i) => `    ${String(i + 1).padStart(2)}  ${sayAct(a)}`)] : [head];
}

const asJson = ({ bounds, condition }: Begun, { shown, ...explored }: Explored): object => ({
  ...explored,
  bounds,
  condition,
  shown: shown.map(({ what, acts }) => ({
    ...(what.kind === 'violation' ? { kind: what.kind, invariant: what.violation.invariant, says: what.violation.says } : what),
    steps: acts.map(sayAct),
  })),
});

// Builds a run in which each history is a branch that forks at `event`.
function asRun(title: string, { header, journal }: Course, event: number, { shown }: Explored): Run {
  const own = journal.filter((e) => e.event < event);
  const first = { id: 0, name: 'main', parent: null, forkEvent: 0, tip: event };
  const branches = shown.map(({ what, replayed }, i) => ({
    id: i + 1,
    name: nameOf(what, termsOf(header.config)),
    parent: 0,
    forkEvent: event,
    tip: replayed.events,
  }));
  const journals = new Map([[0, own], ...shown.map(({ replayed }, i) => [i + 1, replayed.journal] as const)]);
  return {
    ...onlyTitle(title),
    header: { ...header, scripted: own.length },
    branches: [first, ...branches],
    journal: journals,
    current: 0,
  };
}

function nameOf(what: Shown['what'], t: Terms): string {
  if (what.kind === 'chosen') return t`Slot ${what.slot}: ${what.entry}`;
  return what.kind === 'violation' ? `${what.violation.invariant} fails` : 'As asked';
}
