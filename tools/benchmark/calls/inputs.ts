// The input files of the calls, by name. Each version of Synod writes its own traces, because it may not read those of a later one.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { LEVELS, NAIVE_SOURCE } from '../../../src/addons/build-paxos/model/ladder/levels.ts';
import { makeRandomStream, pickRandom, randomBetween, type RandomStream } from '../../../src/base/prng.ts';
import { REFERENCE_SOURCE } from '../../../src/core/rule-code/reference.ts';
import { RULE_CASES } from '../../../src/core/rule-code/testdata/cases.ts';
import { writeLectureFile } from '../../../src/core/trace/lecture-file.ts';
import type { Step } from '../../../src/core/view/board/step.ts';
import { measureSynod } from './measure-process.ts';
import type { CallContext } from './timed-call.ts';

interface InputContext extends CallContext {
  readonly random: RandomStream;
}

/** The text of a file, or the texts of a folder's files by name. */
type InputContent = string | ReadonlyMap<string, string>;

const times = <T>(count: number, make: (n: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i + 1));
const toLines = (...lines: readonly (string | readonly string[])[]): string => `${lines.flat().join('\n')}\n`;
const drawCluster = (random: RandomStream, options: string): string => `cluster 5 ${options} seed=${randomBetween(random, 1, 1_000_000)}`;

function drawCrashes(random: RandomStream, seconds: number): string {
  const crashes = times(seconds, () => randomBetween(random, 1, 5)).map((n) => `run 600ms\ncrash n${n}\nrun 400ms\nrestart n${n}`);
  return toLines(drawCluster(random, 'clients=4'), crashes);
}

function drawLesson(random: RandomStream, questions: number, title = 'Leaders'): string {
  const steps = times(questions, (n) => {
    const scenario = `\`\`\`scenario\nrun ${randomBetween(random, 200, 400)}ms\n\`\`\``;
    return `## Step ${n}\n\n${scenario}\n\n- Worksheet text: Time has passed.\n\n### Question: Who leads?\n\n- [ ] Nobody\n- [x] One node\n  > Right.\n`;
  });
  return toLines(
    `# ${title}`,
    '\nWho leads?\n\n## Start\n\n```scenario',
    drawCluster(random, 'clients=2'),
    'run until leader\n```\n',
    steps,
  );
}

/** The first node has every entry, and the others a random prefix. */
function drawTable(random: RandomStream, slots: number): string {
  const entries = times(slots, () => `1.1:${pickRandom(random, ['x', 'y', 'z'])}`);
  const rows = times(5, (node) => {
    const length = node === 1 ? slots : randomBetween(random, slots >> 1, slots);
    return [`S${node}`, '1.1', ...entries.map((entry, i) => (i < length ? entry : '-'))].join(',');
  });
  return toLines(['Node', 'Promised', ...times(slots, String)].join(','), rows);
}

function drawDiagram(random: RandomStream, ballots: number): string {
  const rounds = times(ballots, (ballot) => {
    const quorum = pickRandom(random, ['A1, A2', 'A2, A3', 'A1, A3']);
    return [`Prepare(${ballot})`, `Accept(${ballot}, tea)`].map((message) => `P${(ballot % 2) + 1} -> ${quorum}: ${message}`);
  });
  return toLines(...rounds);
}

/** Returns what the command writes with `--out`. */
async function readOutput(commandLine: string, context: CallContext): Promise<string> {
  await writeInputsOf(commandLine, context);
  await measureSynod(`${commandLine} --out out.tmp`, context);
  return readFileSync(join(context.folder, 'out.tmp'), 'utf8');
}

function recordScenario(scenario: string, context: CallContext): Promise<string> {
  writeFileSync(join(context.folder, 'scenario.tmp'), scenario);
  return readOutput('run scenario.tmp', context);
}

type TraceLine = Readonly<Record<string, unknown>>;

/** Adds fields to the header of a trace, and lines after its branch. */
function extendTrace(trace: string, fields: TraceLine, added: readonly TraceLine[] = []): string {
  const [header, branch, ...rest] = trace
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as TraceLine);
  const lines = [{ ...header, ...fields }, branch, ...added, ...rest.slice(0, -1)];
  return toLines([...lines, { ...rest.at(-1), lines: lines.length }].map((line) => JSON.stringify(line)));
}

/** Returns a run with a crash in each second, whose lecture is its first `count` steps. */
async function selectSteps(count: number, context: InputContext): Promise<string> {
  const trace = await recordScenario(drawCrashes(context.random, Math.ceil(count / 6)), context);
  const synod = join(context.packageFolder, 'lib', 'synod.js');
  const json = execFileSync(process.execPath, [synod, 'show', '-', '--steps', '--json'], {
    input: trace,
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  const { steps } = JSON.parse(json) as { steps: Pick<Step, 'event' | 'index' | 'substep'>[] };
  const selected = steps.filter(({ substep }) => substep === undefined).slice(0, count);
  if (selected.length < count) throw new Error(`The run has ${selected.length} steps; expected ${count}.`);
  const bookmarks = selected.map(({ event, index }) => ({
    type: 'bookmark',
    branch: 0,
    event,
    step: index,
    title: 'Step',
    generatedTitle: true,
    text: '',
  }));
  return extendTrace(trace, { lecture: 'bookmarks' }, bookmarks);
}

const HOMEWORK_START = 'cluster 5 clients=2\ntimeout n1\nrun until leader n1';

const INPUTS: Readonly<Record<string, (context: InputContext) => InputContent | Promise<InputContent>>> = {
  'run.txt': ({ random, scale }) => drawCrashes(random, 3 * scale),
  'run.synod': (context) => readOutput('run run.txt', context),
  'old.synod': (context) => recordScenario(`engine 3\n${drawCrashes(context.random, 3 * context.scale)}`, context),
  'load.synod': (context) => {
    const partition = `run ${400 * context.scale}ms\npartition n1 n2 | n3 n4 n5\nrun ${400 * context.scale}ms\nheal\nrun ${200 * context.scale}ms`;
    return recordScenario(toLines(drawCluster(context.random, 'clients=4 load=open rate=75'), partition), context);
  },
  'bookmarks.synod': async (context) => {
    const bookmarks = times(10 * context.scale, (n) => ({ type: 'bookmark', branch: 0, event: 150 * n, title: `Step ${n}`, text: '' }));
    return extendTrace(await readOutput('run run.txt', context), { lecture: 'bookmarks' }, bookmarks);
  },
  'lecture.json': async (context) => {
    const parts: string[] = [];
    const bookmarks = times(8, (n) => ({ type: 'bookmark', branch: 0, event: 50 * n, title: `Step ${n}`, text: '' }));
    for (const scenario of times(6, () => drawCrashes(context.random, 1)))
      parts.push(extendTrace(await recordScenario(scenario, context), { lecture: 'bookmarks' }, bookmarks));
    return writeLectureFile({ title: 'Consensus', parts: times(context.scale, () => parts).flat() });
  },
  'steps.synod': (context) => selectSteps(10 * context.scale, context),
  'video.synod': (context) => selectSteps(45, context),
  'endless.txt': ({ random }) => toLines(drawCluster(random, 'clients=8 think=1ms'), 'run 3000s'),
  'events.jsonl': (context) => readOutput('export run.synod --format events', context),
  'history.edn': (context) => readOutput('export load.synod --format edn', context),
  'shiviz.log': async (context) => {
    writeFileSync(join(context.folder, 'short.txt'), toLines(drawCluster(context.random, 'clients=2'), `step ${500 * context.scale}`));
    return readOutput('export short.txt --format shiviz', context);
  },
  'duel.txt': () => toLines('cluster 3 clients=0 window=1 alpha=1', 'timeout n1', 'timeout n3', 'command x=1 to n1', 'command x=2 to n3'),
  'logs.csv': ({ random, scale }) => drawTable(random, 6 * scale),
  'diagram.txt': ({ random, scale }) => drawDiagram(random, 3 * scale),
  'rules.js': () => REFERENCE_SOURCE + RULE_CASES['m03-last-report-wins'],
  'lesson.md': ({ random, scale }) => drawLesson(random, 9 * scale),
  'homework.txt': () => toLines('title Failover', 'goal election n3', 'from below', HOMEWORK_START),
  runs: async (context) => {
    const solutions: string[] = [];
    for (const wait of times(3, () => randomBetween(context.random, 200, 1000)))
      solutions.push(await recordScenario(toLines(HOMEWORK_START, `run ${wait}ms\ncrash n1\ntimeout n3\nrun 500ms`), context));
    return new Map(times(30 * context.scale, (n) => [`${n}.synod`, extendTrace(solutions[n % 3]!, { author: `Student ${n}` })]));
  },
  answers: async (context) => {
    const trace = await recordScenario(toLines(HOMEWORK_START, 'crash n1\ntimeout n3\nrun 100ms'), context);
    const answer = (n: number): TraceLine => ({ author: `Student ${n}`, notes: `The leader crashed, and n3 timed out after ${n} ms.` });
    return new Map(times(100 * context.scale, (n) => [`${n}.synod`, extendTrace(trace, answer(n))]));
  },
  'levels.txt': () =>
    toLines(
      'title Build Paxos',
      LEVELS.map(({ id }) => `goal level ${id}`),
    ),
  programs: async (context) => {
    const trace = await recordScenario('cluster 3 exact\n', context);
    // The comment makes each source different, as those of real students are. The first student has changed nothing.
    const drawSource = (n: number): string =>
      n === 1 ? NAIVE_SOURCE : REFERENCE_SOURCE + pickRandom(context.random, Object.values(RULE_CASES));
    return new Map(times(3 * context.scale, (n) => [`${n}.synod`, extendTrace(trace, { submittedCode: `${drawSource(n)}\n// ${n}\n` })]));
  },
  course: ({ random, scale }) => {
    const files = new Map<string, string>([
      ...times(6 * scale, (n) => [`run-${n}.txt`, `title Run ${n}\n${drawCrashes(random, 3)}`] as const),
      ...times(scale, (n) => [`lesson-${n}.md`, drawLesson(random, 9, `Lesson ${n}`)] as const),
      ...times(
        scale,
        (n) =>
          [
            `homework-${n}.txt`,
            toLines(`title Homework ${n}`, 'goal election n3', 'from below', drawCluster(random, 'clients=2')),
          ] as const,
      ),
    ]);
    return files.set(
      'course.txt',
      toLines(
        'title Consensus',
        'id bench',
        [...files.keys()].map((name) => `publish ${name}`),
      ),
    );
  },
};

/** Writes the inputs that a command line names, unless they exist. */
export async function writeInputsOf(commandLine: string, context: CallContext): Promise<void> {
  for (const name of commandLine.split(' ')) {
    const path = join(context.folder, name);
    if (!(name in INPUTS) || existsSync(path)) continue;
    const content = await INPUTS[name]!({ ...context, random: makeRandomStream(context.seed, name) });
    for (const [file, text] of typeof content === 'string' ? [['', content] as const] : content) {
      mkdirSync(dirname(join(path, file)), { recursive: true });
      writeFileSync(join(path, file), text);
    }
  }
}
