import { writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { parseCountOption, UsageError } from '../src/cli/arguments.ts';
import { COMMAND_NAMES, COMMANDS, type CommandName } from '../src/cli/commands.ts';
import { main } from '../src/cli/main.ts';
import { optionNameOf, parseOptions, type OptionTable, type OptionValues } from '../src/cli/options.ts';
import { runCli, setUpTempFolder } from '../src/cli/testing.ts';

const { folder, at } = setUpTempFolder();

/** Returns the options, or the message of the usage error. */
function parse(command: CommandName, args: readonly string[]): OptionValues<OptionTable> | string {
  try {
    return parseOptions<OptionTable>(command, COMMANDS[command].options, args);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return error.message;
  }
}

function read(line: string): ReturnType<typeof parse> {
  const [command, ...args] = line.split(' ');
  return parse(command as CommandName, args);
}

const optionNamesOf = (command: CommandName): string[] => Object.keys(COMMANDS[command].options).map(optionNameOf);

describe('the CLI', () => {
  it.each([
    ['run a --seed=3 --until=2s', { files: ['a'], seed: 3, until: 2_000_000 }],
    ['run -o b a', { files: ['a'], out: 'b' }],
    ['run -ob a', { files: ['a'], out: 'b' }],
    ['run -o=b a', { files: ['a'], out: 'b' }],
    ['run - -o -', { files: ['-'], out: '-' }],
    ['run a --out=b=c', { out: 'b=c' }],
    ['run a --out -b', { out: '-b' }],
    ['run a --seed 1 --seed=2', { seed: 2 }],
    ['verify -- -o --progress --', { files: ['-o', '--progress', '--'], progress: false }],
    ['verify -- -h --help', { files: ['-h', '--help'] }],
    ['explore --json a --crashes=1 --timeouts 2', { files: ['a'], json: true, crashes: 1, timeouts: 2, reads: null }],
    ['explore --waits 1 --reads 1 --waits 2', { givenKeys: ['waits', 'reads'] }],
    ['lab --port=0 --no-open', { port: 0, noOpen: true }],
    ['export a', { every: 100_000, figure: 'log', title: false, out: null }],
    ['exam --paper letter', { variants: 4, heading: 'Consensus exam', paper: 'letter' }],
    ['grade --name-column First --name-column Last', { nameColumn: ['First', 'Last'], match: [] }],
  ])('reads %s', (line, options) => expect(read(line)).toMatchObject(options));

  it.each([
    ['run a --seed=x', '--seed is x; expected a whole number up to 999999999.'],
    ['run a --seed -1', '--seed is -1; expected a whole number up to 999999999.'],
    ['run a --until', '--until is missing; expected a time like 500ms or 2.5s.'],
    ['run a -o', '--out is missing its file.'],
    ['run a --out=', '--out is missing its file.'],
    ['run a --progress=no', '--progress takes no value.'],
    ['run a --sed=3', '--sed is not an option of run; perhaps you mean --seed.'],
    ['run a -out b', '-out is not an option of run; perhaps you mean --out.'],
    ['run a --constructor', '--constructor is not an option of run.'],
    ['verify a -o b', '-o is not an option of verify.'],
  ])('rejects %s', (line, error) => expect(read(line)).toBe(error));

  it.each([
    ['handout', 'The handout kind is missing;'],
    ['handout notes --format pdf', '--format applies to a worksheet, not to notes.'],
    ['show a --json', 'Found --json without --steps;'],
    ['export a --format csv --figure log', 'The figure options cannot be used with csv;'],
    ['grade a b --replace', 'To fill in a gradebook, give both --gradebook and --out.'],
    ['exam --format latex', 'exam has no --key;'],
  ])('reports a usage error for %s before it reads a file', async (line, error) =>
    expect(await runCli(line.split(' '))).toEqual({ code: 2, out: '', err: expect.stringContaining(error) }),
  );

  it('passes options without a command to lab, if it is installed', async () => {
    const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    onTestFinished(() => write.mockRestore());
    expect(await main(['--port=x'], 'synod')).toBe(2);
    expect(write).toHaveBeenCalledWith(expect.stringMatching(/^--port is x;.*\n.*synod lab --help/));
  });

  it('reads an existing file whose name starts with a dash', () => {
    const root = process.cwd();
    onTestFinished(() => process.chdir(root));
    writeFileSync(at('-old-run'), '');
    process.chdir(folder);
    expect(read('move -old-run -o -old-run')).toMatchObject({ files: ['-old-run'], out: '-old-run' });
  });

  it('parses any arguments or rejects them with an error message', async () => {
    const option = fc.constantFrom(...COMMAND_NAMES.flatMap(optionNamesOf), '-o', '-', '--', '');
    const arg = fc.tuple(option, fc.oneof(fc.constantFrom('', '=', '=3'), fc.string({ maxLength: 4 }))).map((parts) => parts.join(''));
    await fc.assert(
      fc.property(fc.constantFrom(...COMMAND_NAMES), fc.array(arg, { maxLength: 4 }), (command, args) => {
        const result = parse(command, args);
        if (typeof result === 'string') expect(result).toMatch(/\.$/);
        else expect(args).toEqual(expect.arrayContaining([...result.files]));
      }),
      { numRuns: 500 },
    );
  });
});

describe('the developer tools', () => {
  it('accept a count with an exponent', () => expect(parseCountOption({ name: '--long', value: '1e8' }, 1000)).toBe(100_000_000));
});
