// The rows of the installed CLI. A command line names its inputs, which `inputs.ts` generates.
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { EXIT_CODES } from '../../../src/cli/commands.ts';
import { EXPORT_FORMATS } from '../../../src/core/trace/exports/formats.ts';
import { writeInputsOf } from './inputs.ts';
import { measureSynod, type ProcessOptions } from './measure-process.ts';
import type { CallContext, Scale, TimedCall } from './timed-call.ts';

export interface CliCall extends TimedCall {
  /** At the ordinary size. */
  readonly commandLine: string;
}

type CliCallOptions = Pick<TimedCall, 'hasOneSize' | 'maxRatio'> & Pick<ProcessOptions, 'exitCode'>;

function cliCall(name: string, command: string | ((scale: Scale) => string), { exitCode, ...options }: CliCallOptions = {}): CliCall {
  const commandAt = (scale: Scale): string => (typeof command === 'string' ? command : command(scale));
  return {
    name,
    commandLine: commandAt(1),
    description: `\`${commandAt(1)}\``,
    ...options,
    async measure(context) {
      const commandLine = commandAt(context.scale);
      await writeInputsOf(commandLine, context);
      return measureSynod(commandLine, context, { exitCode });
    },
  };
}

/** Downloads every file of the page once for each visit, and stops the server. */
async function visitLab(server: ChildProcess, { packageFolder, scale: visits }: CallContext): Promise<void> {
  try {
    const [url] = /http:\S+/.exec(String(await once(server.stdout!, 'data')))!;
    const dist = join(packageFolder, 'dist');
    const files = readdirSync(dist, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    for (let visit = 0; visit < visits; visit++)
      for (const { parentPath, name } of files) await (await fetch(url + relative(dist, join(parentPath, name)))).arrayBuffer();
  } finally {
    server.kill('SIGINT');
  }
}

const LAB = 'lab --port 0 --no-open';
const examCall = (format: string, file: string): CliCall =>
  cliCall(`exam-${format}`, (scale) => `exam --variants ${4 * scale} --seed 1 --edition 3 -o ${file}`);

export const CLI_CALLS: readonly CliCall[] = [
  cliCall('version', '--version', { hasOneSize: true }),
  {
    ...cliCall('lab', LAB),
    measure: (context) => measureSynod(LAB, context, { interact: (server) => visitLab(server, context) }),
  },
  cliCall('run', 'run run.txt'),
  cliCall('run-refused', 'run endless.txt', { hasOneSize: true, exitCode: EXIT_CODES.fileError }),
  cliCall('scenario', 'scenario run.txt --json'),
  cliCall('verify', 'verify run.synod'),
  cliCall('move', 'move old.synod'),
  cliCall('show', 'show run.synod'),
  cliCall('show-events', 'show run.synod --events'),
  cliCall('show-steps', 'show run.synod --steps'),
  cliCall('show-steps-load', 'show load.synod --steps'),
  ...[...EXPORT_FORMATS.map(({ id }) => id), 'svg', 'pdf', 'tikz', 'html'].map((id) =>
    cliCall(`export-${id}`, `export run.synod --format ${id}`),
  ),
  cliCall('export-pdf-space-time', 'export run.synod --format pdf --figure space-time'),
  cliCall('export-pdf-chart', 'export load.synod --format pdf --figure chart'),
  cliCall('export-svg-log', 'export shiviz.log --format svg'),
  cliCall('export-slides', 'export bookmarks.synod --format slides'),
  cliCall('export-slides-parts', 'export lecture.json --format slides'),
  cliCall('export-lesson', 'export bookmarks.synod --format lesson'),
  cliCall('table', 'table logs.csv'),
  cliCall('table-diagram', 'table diagram.txt'),
  cliCall('explore', (scale) => `explore duel.txt --timeouts 2 --crashes 1 --states ${10_000 * scale}`),
  cliCall('check-events', 'check events.jsonl'),
  cliCall('check-history', 'check history.edn'),
  cliCall('test', 'test rules.js --run out.synod', { hasOneSize: true, exitCode: EXIT_CODES.problemFound }),
  cliCall('lesson', 'lesson lesson.md'),
  cliCall('handout-moodle', 'handout moodle lesson.md'),
  cliCall('handout-notes', 'handout notes lesson.md'),
  cliCall('handout-worksheet', 'handout worksheet lesson.md'),
  cliCall('handout-worksheet-pdf', 'handout worksheet lesson.md --format pdf'),
  cliCall('handout-worksheet-latex', 'handout worksheet --format latex', { hasOneSize: true }),
  examCall('pdf', 'out.pdf'),
  examCall('latex', 'out.tex'),
  examCall('moodle', 'out.xml'),
  cliCall('grade-runs', 'grade homework.txt runs'),
  cliCall('grade-levels', 'grade levels.txt programs', { exitCode: EXIT_CODES.problemFound }),
  cliCall('site', 'site course -o out'),
];
