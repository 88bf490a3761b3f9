// Runs the examples of a Markdown page. docs/development/testing.md describes how to write one.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import MarkdownIt from 'markdown-it';
import { runCli, type CliResult } from '../../../src/cli/testing.ts';

/** A code block whose first line has `file=NAME`. */
interface ExampleFile {
  readonly kind: 'file';
  readonly name: string;
  readonly text: string;
}

/** A `console` code block: commands after a prompt, each followed by its output. */
interface Transcript {
  readonly kind: 'transcript';
  readonly commands: readonly string[];
  /** The exit code of the last command. The others must succeed. */
  readonly exitCode: number;
  /** The lines between the fences, counted from 0. `endLine` is the closing fence. */
  readonly startLine: number;
  readonly endLine: number;
}

const PROMPT = '$ ';

export function parseExampleBlocks(page: string): (ExampleFile | Transcript)[] {
  return new MarkdownIt().parse(page, {}).flatMap<ExampleFile | Transcript>(({ type, info, content, map }) => {
    if (type !== 'fence' || map === null) return [];
    const name = /\bfile=(.+)/.exec(info)?.[1];
    if (name !== undefined) return { kind: 'file', name, text: content };
    if (!info.startsWith('console')) return [];
    const commands = content.split('\n').flatMap((line) => (line.startsWith(PROMPT) ? line.slice(PROMPT.length) : []));
    if (commands.length === 0) throw new Error(`The console block in line ${map[0] + 1} has no command.`);
    return {
      kind: 'transcript',
      commands,
      exitCode: Number(/\bexit=(\d+)/.exec(info)?.[1] ?? 0),
      startLine: map[0] + 1,
      endLine: map[1] - 1,
    };
  });
}

/** Writes the page's files to the working directory, runs its commands, and returns the page with their actual output. */
export async function runExamples(page: string): Promise<string> {
  const lines = page.split('\n');
  const result: string[] = [];
  let nextLine = 0;
  for (const block of parseExampleBlocks(page)) {
    if (block.kind === 'file') {
      mkdirSync(dirname(block.name), { recursive: true });
      writeFileSync(block.name, block.text);
    } else {
      result.push(...lines.slice(nextLine, block.startLine), ...(await runTranscript(block)));
      nextLine = block.endLine;
    }
  }
  return [...result, ...lines.slice(nextLine)].join('\n');
}

async function runTranscript({ commands, exitCode }: Transcript): Promise<string[]> {
  const lines: string[] = [];
  for (const [i, command] of commands.entries()) {
    const [program = [], ...filters] = command.split(' | ').map(splitWords);
    const { code, out, err } = await runProgram(program);
    const expectedCode = i === commands.length - 1 ? exitCode : 0;
    if (code !== expectedCode) throw new Error(`“${command}” exited with ${code}; expected ${expectedCode}.\n${err}${out}`);
    lines.push(PROMPT + command, ...splitLines(err), ...filters.reduce(applyFilter, splitLines(out)));
  }
  return lines;
}

async function runProgram([program, ...args]: readonly string[]): Promise<CliResult> {
  if (program === 'synod') return runCli(args);
  if (program === 'cat') return { code: 0, out: args.map((path) => new TextDecoder().decode(readFileSync(path))).join(''), err: '' };
  throw new Error(`An example cannot run ${program}; expected synod or cat.`);
}

function applyFilter(lines: readonly string[], words: readonly string[]): string[] {
  const [filter, argument = '', ...rest] = words;
  const count = /^-(\d+)$/.exec(argument)?.[1];
  if (rest.length === 0) {
    if (filter === 'head' && count !== undefined) return lines.slice(0, Number(count));
    if (filter === 'tail' && count !== undefined) return lines.slice(-Number(count));
    if (filter === 'grep') return lines.filter((line) => line.includes(argument));
  }
  throw new Error(`An example cannot pipe into “${words.join(' ')}”; expected head -N, tail -N or grep TEXT.`);
}

function splitWords(command: string): string[] {
  return [...command.matchAll(/(["'])(.*?)\1|\S+/g)].map(([word, , quoted]) => quoted ?? word);
}

/** Removes the spaces at the end of each line, as editors do in the page. */
function splitLines(text: string): string[] {
  const lines = text.split('\n').map((line) => line.trimEnd());
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines;
}
