// Finds the engine for a trace, scenario or challenge that the page opens, and translates the request for that engine's host.
import { chooseEngine } from '../engines/choose-engine.ts';
import { engineOf } from '../engines/engine-of.ts';
import { engineFor } from '../engines/load.ts';
import { ABOUT_LIMITS, type Bookmark } from '../../core/history/about.ts';
import { printAssignment } from '../../core/scenario/assignment.ts';
import { isChallenge, readChallenge } from '../../core/scenario/challenge.ts';
import { appendEngine, namedEngine } from '../../core/scenario/engine-line.ts';
import { isScenario } from '../../core/scenario/looks-like.ts';
import { WORLDS } from '../../core/scenario/worlds.ts';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import { must } from './handler-context.ts';
import type { Notice, Replies, Request } from './protocol.ts';
import { Refused } from './refused.ts';
import { openSource } from '../traces/opened.ts';

export type OpenRequest = Extract<Request, { type: 'open-scenario' | 'open-trace' }>;

export interface OpeningPlan {
  readonly engine: number;
  readonly request: Request;
  /** A message for the user if the engine is a fallback. */
  readonly notice?: Notice | null;
  /** A challenge's question and goals, added after opening, because a frozen host may not read challenges. */
  readonly bookmark?: Bookmark;
}

const FIRST_BRANCH = 1;

/** @throws Refused if no engine can run the scenario */
export async function planOpening(request: OpenRequest): Promise<OpeningPlan> {
  if (request.type === 'open-scenario') return planScenario(request, request.title, request.scenario);
  if (isChallenge(request.text)) return planChallenge(request);
  if (isScenario(request.text)) return planScenario(request, '', request.text);
  return { engine: engineFor(engineOf(request.text)), request };
}

/** @throws Refused if no engine can run all the scenarios */
export async function chooseForPage(scenarios: readonly string[]): Promise<Replies['choose-engine']> {
  const { engine, notice, runs } = must(await chooseEngine(scenarios));
  return { engine, notice: pageNotice(notice), events: runs.map((run) => run.course.events) };
}

const pageNotice = (text: string | null): Notice | null =>
  text === null ? null : { id: 'engine', tone: 'warning', title: 'Opened with an earlier engine', text };

async function planScenario(request: OpenRequest, title: string, text: string, assignment?: string): Promise<OpeningPlan> {
  const { engine, notice, runs } = must(await chooseEngine([text]));
  if (engine === ENGINE_VERSION) return { engine, request };
  const run = runs[0]!;
  const plan: OpeningPlan = { engine, notice: pageNotice(notice), request: { type: 'open-scenario', title, scenario: run.text } };
  return assignment === undefined
    ? plan
    : { ...plan, bookmark: bookmarkOf(FIRST_BRANCH, run.course.events, title || run.title, assignment) };
}

async function planChallenge(request: Extract<OpenRequest, { type: 'open-trace' }>): Promise<OpeningPlan> {
  const { name, text } = request;
  const challenge = must(readChallenge(text, name));
  const { title, from, engine: named } = challenge;
  const start = from.kind === 'below' ? from.text : WORLDS.find((w) => from.kind === 'world' && w.id === from.id)?.text;
  // The host explains why the start is missing.
  if (start === undefined) return { engine: ENGINE_VERSION, request };
  const namedByStart = namedEngine(start);
  if (named !== null && namedByStart !== null && named !== namedByStart)
    throw new Refused(`${name}: the scenario names engine ${namedByStart}; expected the challenge’s engine ${named}.`);
  if (isScenario(start))
    return planScenario(request, title, named === null ? start : appendEngine(start, named), printAssignment(challenge));
  const engine = engineFor(engineOf(start));
  if (engine === ENGINE_VERSION) return { engine, request };
  const trace = openSource({ name, text: start });
  const bookmark = bookmarkOf(trace.file!.run.current, trace.course.events, title || trace.title, printAssignment(challenge));
  return { engine, request: { ...request, text: start }, bookmark };
}

const bookmarkOf = (branch: number, event: number, title: string, text: string): Bookmark => ({
  branch,
  event,
  title: title.slice(0, ABOUT_LIMITS.bookmarkTitle) || 'An assignment',
  text,
});
