// Writes a command for a printed page. A page wraps a long line, and a shell would run each copied line as a command of its own, so the
// command is broken into short lines with the shell's continuation marks.

export type Shell = 'posix' | 'powershell';

interface ShellSyntax {
  /** Ends a line that the next one continues. */
  readonly continuation: string;
  readonly escape: (character: string) => string;
  /** Joins quoted pieces to one argument, with a line for each piece. */
  readonly concatenate: (pieces: readonly string[]) => string;
}

const SYNTAX: Readonly<Record<Shell, ShellSyntax>> = {
  posix: {
    continuation: '\\',
    escape: (character) => (character === "'" ? String.raw`'\''` : character),
    concatenate: (pieces) => pieces.join('\\\n'),
  },
  powershell: {
    continuation: '`',
    // PowerShell also ends a string at a typographic single quote.
    escape: (character) => (/['‘’‚‛]/.test(character) ? character + character : character),
    concatenate: (pieces) => `(${pieces.join(' +\n')})`,
  },
};

/** With its continuation mark, such a line fits between the margins of a compact document. */
const MAX_LINE_COLUMNS = 78;
/** Leaves room for the quotes and for `concatenate`. */
const MAX_PIECE_COLUMNS = MAX_LINE_COLUMNS - 4;

/** A character outside ASCII may be twice as wide. */
const countColumns = (text: string): number => text.replaceAll(/[^ -~]/gu, '..').length;

function formatArgument(argument: string, { escape, concatenate }: ShellSyntax): string {
  if (/^[\w:=./-]+$/.test(argument) && argument.length <= MAX_LINE_COLUMNS) return argument;
  const pieces = [''];
  for (const escaped of Array.from(argument, escape))
    if (countColumns(pieces.at(-1)! + escaped) <= MAX_PIECE_COLUMNS) pieces[pieces.length - 1] += escaped;
    else pieces.push(escaped);
  const quoted = pieces.map((piece) => `'${piece}'`);
  return quoted.length === 1 ? quoted[0]! : concatenate(quoted);
}

/** Returns the lines of a command, separated by newlines. */
export function formatShellCommand(words: readonly string[], shell: Shell): string {
  const syntax = SYNTAX[shell];
  const lines: string[] = [];
  for (const word of words.map((each) => formatArgument(each, syntax))) {
    const joined = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && countColumns(joined) <= MAX_LINE_COLUMNS) lines[lines.length - 1] = joined;
    else lines.push(word);
  }
  return lines.join(` ${syntax.continuation}\n`);
}
