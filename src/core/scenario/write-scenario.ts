// Writes a violating run as a readable scenario that reproduces the violation: the non-default cluster options, then the inputs. Fails if
// the scenario language cannot express the run.
import { errorResult, ok, withDefaultNotation, type Result } from '../../base/index.ts';
import { makeInvariantChecks, type InputJournalEntry, type RunHeader, type Violation } from '../sim/index.ts';
import { insertEngineDirective } from './engine-line.ts';
import { loadAndSetUpScenario } from './open-scenario.ts';
import { printRunHeader } from './print-directive.ts';
import { ScenarioTranscriber } from './scenario-transcriber.ts';
import { tryParse } from '../syntax/token-reader.ts';

export interface ViolatingRun {
  readonly header: RunHeader;
  readonly journal: readonly InputJournalEntry[];
  readonly violation: Violation;
}

/** Returns the scenario text, after running it to verify that it reproduces the violation. */
export function violatingRunToScenario(
  found: ViolatingRun,
  title = `${found.violation.invariant} is violated`,
  notation?: string,
): Result<string> {
  const { header } = found;
  const body = tryParse('The run', () => [...printRunHeader(header), '', ...transcribe(found), '']);
  if (!body.ok) return body;
  const lines = [...(notation === undefined ? [] : [`notation ${notation}`]), ...body.value];
  const write = ({ says, facts }: Violation): string =>
    insertEngineDirective(
      [`title ${title}`, `about ${says}`, '', ...facts.map((fact) => `# ${fact}`), ...lines].join('\n'),
      header.config.engine,
    );
  // This execution also words the violation in the default notation, which scenario text has.
  const opened = withDefaultNotation(() => loadAndSetUpScenario(write(found.violation)));
  if (!opened.ok) return opened;
  const { violation } = opened.value;
  // A linearizability violation (I10) may be found only after the run ends. The scenario then mentions it in a comment.
  const reproduces = violation === null ? found.violation.invariant === 'I10' : isSameViolation(violation, found.violation);
  return reproduces
    ? ok(write(violation ?? found.violation))
    : errorResult('The run, written as a scenario, does not end in the same violation.');
}

/** Returns the scenario title for a minimized failing run that the fuzzer found. */
export function minimizedRunTitle({ header, violation }: ViolatingRun, seed: number): string {
  const { switches } = header.config;
  const where = switches.length === 0 ? '' : ` without a rule (${switches.join(', ')})`;
  return `${violation.invariant} is violated${where}: seed ${seed}, minimized`;
}

const isSameViolation = (a: Violation, b: Violation): boolean =>
  a.invariant === b.invariant && a.slot === b.slot && a.nodes.join() === b.nodes.join();

/** Converts the run to scenario lines, up to its violation. */
function transcribe({ header, journal, violation }: ViolatingRun): readonly string[] {
  const found: { first: Violation | null } = { first: null };
  const run = new ScenarioTranscriber(header, (record, world) => {
    found.first ??= checks.observe(record, world);
  });
  const { world } = run;
  const checks = makeInvariantChecks(world);
  for (const entry of journal) {
    while (world.events < entry.event && found.first === null) run.step();
    if (found.first !== null) break;
    run.transcribeInput(entry);
  }
  while (found.first === null && world.events <= violation.event && world.nextAt() !== null) run.step();
  if (found.first === null) return [...run.takeLines(), '# No invariant stops this run, but its client history is not linearizable.'];
  return [...run.takeInputs(), 'run until violation', `expect violation ${violation.invariant}`];
}
