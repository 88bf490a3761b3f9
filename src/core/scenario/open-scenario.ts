// A scenario as a world to go on with: its directives are run by the real engine, and what comes out is a run like every other (header,
// journal, how many events lie before the moment at which a person first sees it). Whoever opens it executes those events again.
import { ok, refuse, type Result } from '../../base/result.ts';
import type { EventNumber, Micros } from '../../base/units.ts';
import type { Violation } from '../sim/events.ts';
import type { JournalEntry, RunHeader } from '../sim/inputs.ts';
import type { Scenario } from './parse-scenario.ts';
import { asksForEvents, headerOf, runBlock } from './run-scenario.ts';
import { readScenario } from './scenario-json.ts';
import { Script } from './script.ts';

export interface OpenedScenario {
  readonly title: string;
  readonly about: string;
  readonly tries: readonly string[];
  readonly header: RunHeader;
  readonly journal: readonly JournalEntry[];
  /** The prologue: events (inputs among them) to execute before the person sees it. */
  readonly startEvent: EventNumber;
  /** The playhead's time then: that of the last of these events, or later, never after the next. */
  readonly startAt: Micros;
  /** What the checks found in the prologue; a world that opens on a violation stands still there. */
  readonly violation: Violation | null;
}

/** Takes the lines that a scenario prints because it has `show` or `trace` lines. */
export type Print = (line: string) => void;

/**
 * Runs a text or JSON scenario on the current engine, with no fallback. Fails with the line if the text is invalid, names another
 * engine, waits in vain or has an input that cannot take effect. `seed` replaces the scenario's own seed.
 */
export function openScenario(text: string, seed?: number, print?: Print): Result<OpenedScenario> {
  const read = readScenario(text);
  if (!read.ok) return read;
  const { opened, stuck } = executeScenario(read.value, seed, print);
  return stuck === null ? ok(opened) : refuse(stuck);
}

/** Runs a scenario as far as it goes. `stuck` is the reason why it ended early, or null. */
export function executeScenario(
  scenario: Scenario,
  seed = scenario.config.seed,
  print?: Print,
): { readonly opened: OpenedScenario; readonly stuck: string | null } {
  const header = headerOf({ ...scenario, config: { ...scenario.config, seed } });
  const script = print === undefined ? new Script(header, 'nothing', false) : new Script(header, 'asked', asksForEvents(scenario));
  let stuck: string | null = null;
  for (const block of scenario.blocks) {
    stuck ??= runBlock(script, block);
    for (const line of script.take()) print?.(line);
  }
  const { journal, events, clock, violation } = script.runner;
  const { title, about, tries } = scenario;
  return { opened: { title, about, tries, header, journal, startEvent: events, startAt: clock, violation }, stuck };
}
