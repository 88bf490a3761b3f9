// CLI commands whose exit codes and JSON output must stay compatible. `record.ts` records a baseline from a release, and `cli.test.ts`
// compares the current code with it.
const TEST_DATA_DIR = 'tools/pins/testdata';

export const CLI_BASELINE_FILE = `${TEST_DATA_DIR}/cli.jsonl`;
export const LIBRARY_BASELINE_FILE = `${TEST_DATA_DIR}/library.d.ts.txt`;

/**
 * How much of a command's output must match the baseline. `fields` compares the names and types of JSON fields. `values` also compares
 * their values, so use it only for output that a new engine does not change.
 */
export type BaselineStrictness = 'exit code' | 'fields' | 'values';

export interface CommandBaseline {
  readonly command: string;
  readonly code: number | null;
  readonly fields?: readonly string[];
  readonly values?: readonly unknown[];
}

/** Each command line starts with the name of its npm script. `@` in a path is replaced with the test data folder. */
export const BASELINE_COMMANDS: Readonly<Record<string, BaselineStrictness>> = {
  'synod grade @/challenge.txt @/passed.synod --json': 'values',
  'synod grade @/challenge.txt @/passed.synod @/failed.synod @/tampered.synod @/raft.synod @/missing --json': 'values',
  'synod grade @/challenge.txt @/failed.synod': 'values',
  'synod scenario @/every-step.txt --json': 'values',
  'synod export @/passed.synod --format events': 'values',
  'synod export @/passed.synod --format itf': 'values',
  'synod export @/faults.synod --format history': 'values',
  'synod export @/raft.synod --format history': 'values',
  'synod export @/faults.synod --format events': 'fields',
  'synod export @/faults.synod --format chrome': 'fields',
  'synod export @/raft.synod --format chrome --branch main': 'fields',
  'synod run @/start.txt --seed 3 --until 100ms --progress --out -': 'fields',
  'synod run world:phantom --until 1s': 'fields',
  'synod move @/passed.synod': 'fields',
  'synod explore @/start.txt --commands 1 --can choice --states 500 --json': 'fields',
  'synod explore @/broken.txt --timeouts 1 --crashes 1 --json': 'fields',
  'fuzz --switch vote-before-sync --seeds 1..2 --all --json': 'fields',
  'switches --switch reply-early --searches 1 --json': 'fields',

  'synod --version': 'exit code',
  'synod -h': 'exit code',
  'synod help run': 'exit code',
  'synod fly': 'exit code',
  'synod lab --no-open --port 65536': 'exit code',
  'synod run': 'exit code',
  'synod run @/start.txt --seed 1 --seed 2': 'exit code',
  'synod run @/start.txt --seed x --seed 2': 'exit code',
  'synod run @/start.txt --json': 'exit code',
  'synod run @/challenge.txt': 'exit code',
  'synod run -- --missing': 'exit code',
  'synod verify @/passed.synod @/raft.synod': 'exit code',
  'synod verify @/tampered.synod': 'exit code',
  'synod verify @/missing @/tampered.synod': 'exit code',
  'synod show --events @/passed.synod': 'exit code',
  'synod show @/violation.synod': 'exit code',
  'synod show @/tampered.synod': 'exit code',
  'synod show @/passed.synod --branch -1': 'exit code',
  'synod export @/passed.synod --format csv --every 10ms': 'exit code',
  'synod export @/passed.synod --format csv --every 0ms': 'exit code',
  'synod export @/passed.synod --format svg --event 3': 'exit code',
  'synod export @/passed.synod': 'exit code',
  'synod explore @/start.txt --event 2 --retries 1 --copies 1 --timers 1 --waits 0 --slots 1 --states 100 --events': 'exit code',
  'synod explore @/start.txt --crashes 99': 'exit code',
  'synod grade @/challenge.txt': 'exit code',
  'synod grade @/missing @/passed.synod': 'exit code',
  'synod check @/events.jsonl': 'exit code',
  'synod check @/start.txt': 'exit code',
  'synod check @/missing': 'exit code',
  'synod lesson @/lesson.md': 'exit code',
  'synod lesson @/start.txt': 'exit code',
  'synod lesson @/missing': 'exit code',
  'synod handout notes @/lesson.md': 'exit code',
  'synod handout poster': 'exit code',
  'synod handout moodle @/missing': 'exit code',
  'synod move @/missing': 'exit code',
  'synod scenario @/missing': 'exit code',
};

export const splitCommand = (command: string): string[] => command.replaceAll('@', TEST_DATA_DIR).split(' ');
