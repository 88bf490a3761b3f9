// The rows of the library. Each program runs in a new process, and its time excludes the import.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Library from '../../../src/api/index.ts';
import { writeInputsOf } from './inputs.ts';
import { measureNode } from './measure-process.ts';
import type { CallContext, Scale, TimedCall } from './timed-call.ts';

interface ProgramInput {
  readonly scale: Scale;
  /** The scenario's first line. */
  readonly cluster: string;
  readonly scenario: string;
  readonly rules: string;
}

/** The other process gets the function's source, so it can use only its arguments. */
type Program = (library: typeof Library, input: ProgramInput) => unknown;

const importLibrary = ({ packageFolder }: CallContext): string =>
  `import * as library from ${JSON.stringify(pathToFileURL(join(packageFolder, 'lib', 'index.js')))};`;

const asModule = (source: string): string[] => ['--input-type=module', '--eval', source];

function libraryCall(name: string, description: string, program: Program, options: Partial<TimedCall> = {}): TimedCall {
  return {
    name: `library-${name}`,
    description,
    ...options,
    async measure(context) {
      const { folder, scale } = context;
      await writeInputsOf('run.txt rules.js', context);
      const [scenario, rules] = ['run.txt', 'rules.js'].map((file) => readFileSync(join(folder, file), 'utf8')) as [string, string];
      const input: ProgramInput = { scale, cluster: scenario.split('\n')[0]!, scenario, rules };
      const call = `await (${String(program)})(library, ${JSON.stringify(input)});`;
      return measureNode(asModule(`${importLibrary(context)} process.emit('restart-cost'); ${call}`), folder);
    },
  };
}

export const LIBRARY_CALLS: readonly TimedCall[] = [
  {
    name: 'library-import',
    description: "`import 'synod'`, with the start of Node",
    hasOneSize: true,
    measure: (context) => measureNode(asModule(importLibrary(context)), context.folder),
  },
  libraryCall('trace', '`makeWorld` of `run.txt`, and `trace()`', ({ makeWorld }, { scenario }) => makeWorld(scenario).trace()),
  libraryCall('step', '3,000 times `step()`', ({ makeWorld }, { cluster, scale }) => {
    const world = makeWorld(cluster);
    for (let i = 0; i < 3_000 * scale; i++) world.step();
  }),
  libraryCall(
    'read',
    '3,000 times `step()` and `read()`',
    ({ makeWorld }, { cluster, scale }) => {
      const world = makeWorld(cluster);
      for (let i = 0; i < 3_000 * scale; i++) if (world.step()) world.read();
    },
    { maxRatio: 0.25 },
  ),
  libraryCall('is', '3,000 times `step()`, `is()` and `check()`', ({ makeWorld }, { cluster, scale }) => {
    const world = makeWorld(cluster);
    for (let i = 0; i < 3_000 * scale; i++) if (world.step() && !world.is('gap on n3 and no leader')) world.check();
  }),
  libraryCall('do', '300 times `do()` of a command and 10 ms', ({ makeWorld }, { cluster, scale }) => {
    const world = makeWorld(cluster);
    for (let i = 0; i < 300 * scale; i++) world.do(`command x=${i}\nrun 10ms`);
  }),
  libraryCall('sandbox', '`loadRuleSandbox()`', ({ loadRuleSandbox }) => loadRuleSandbox(), { hasOneSize: true }),
  libraryCall('test-rules', '`testRules` of `rules.js`', ({ testRules }, { rules }) => testRules(rules), { hasOneSize: true }),
];
