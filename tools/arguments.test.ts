import { writeFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parseCountOption } from '../src/cli/arguments.ts';
import { parseCommandLine, type CliOptions } from '../src/cli/command-line.ts';
import { CLI_COMMAND_NAMES, CLI_COMMANDS } from '../src/cli/help.ts';
import { runNode, useTempFolder } from '../src/cli/testing.ts';

const { folder, at } = useTempFolder();

/** Parses a command line. Returns the options, or the error or help text that the CLI prints instead of running. */
function read(line: string): CliOptions | string {
  const result = parseCommandLine(line.split(' '), 'synod');
  return result.kind === 'do' ? result.options : result.kind === 'wrong' ? result.why : result.text;
}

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
    ['explore --json a --crashes=1 --timeouts 2', { files: ['a'], json: true, bounds: { '--crashes': 1, '--timeouts': 2 } }],
    ['--port=0 --no-open', { command: 'lab', port: 0, browser: false }],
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

  it('reads an existing file whose name starts with a dash', () => {
    const root = process.cwd();
    onTestFinished(() => process.chdir(root));
    writeFileSync(at('-old-run'), '');
    process.chdir(folder);
    expect(read('move -old-run -o -old-run')).toMatchObject({ files: ['-old-run'], out: '-old-run' });
  });

  it('parses any arguments or rejects them with an error message', () => {
    const option = fc.constantFrom(...CLI_COMMAND_NAMES.flatMap((name) => CLI_COMMANDS[name].options), '-o', '-', '--', '');
    const arg = fc.tuple(option, fc.oneof(fc.constantFrom('', '=', '=3'), fc.string({ maxLength: 4 }))).map((parts) => parts.join(''));
    fc.assert(
      fc.property(fc.constantFrom(...CLI_COMMAND_NAMES), fc.array(arg, { maxLength: 4 }), (command, args) => {
        const result = parseCommandLine([command, ...args], 'synod');
        if (result.kind === 'wrong') expect(result.why).toMatch(/\.$/);
        if (result.kind === 'do') expect(args).toEqual(expect.arrayContaining([...result.options.files]));
      }),
      { numRuns: 500 },
    );
  });
});

describe('the developer tools', () => {
  it('accept a count with an exponent', () => expect(parseCountOption({ name: '--long', value: '1e8' }, 1000)).toBe(100_000_000));

  // The last argument is invalid, so that the tool exits without doing its work.
  it.each([
    ['fuzz', '--seeds=1..2 -o found.txt --protocol=both --switch=amnesia', '--switch needs one protocol'],
    ['switches', '--protocol=raft --switch=own-value', '--switch is own-value; expected one of'],
    ['bench', '--events=1e4 --rounds=0', '--rounds is 0; expected a whole number from 1.'],
    ['round-trips', '--seeds=1..2 surplus', 'surplus is not an option of round-trips.'],
  ])('%s reads %s', { tags: ['slow'] }, (tool, args, error) => {
    const { code, err } = runNode(['--import', 'tsx', `tools/${tool}.ts`, ...args.split(' ')]);
    expect([code, err]).toEqual([2, expect.stringContaining(error)]);
    expect(err).toContain(`npm run ${tool} --`);
  });
});
