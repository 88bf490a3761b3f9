// Recognizes Python's syntax at the position of a syntax error.

const ADVICE_BY_PYTHON_WORD: ReadonlyMap<string, string> = new Map([
  ['and', 'write &&'],
  ['or', 'write ||'],
  ['not', 'write !(condition)'],
  ['is', 'write ===, or !== for “is not”'],
  ['elif', 'write else if (condition)'],
  ['def', 'write function name(parameters) { … }'],
  ['lambda', 'write (parameter) => result'],
]);

/** `offset` is where the parser stopped. Returns null if the text there does not look like Python. */
export function explainPythonSyntax(text: string, offset: number): string | null {
  const before = text.slice(0, offset).split('\n').at(-1)!.trimEnd();
  const after = text.slice(offset).split('\n', 1)[0]!;
  if (before.endsWith('#') || /^#[a-z]/i.test(after)) return 'A comment starts with // in JavaScript, not with #.';

  const wordsBefore = before.split(/[^\w$.]/);
  const previousWord = wordsBefore.at(-1)!;
  const nextWord = /^[\w$]*/.exec(after)![0];
  // The parser reads a Python keyword as a name, so it may stop after it. It reads `elif (…)` as a call.
  const keyword = [nextWord, previousWord, ...wordsBefore.filter((word) => word === 'elif')].find((word) =>
    ADVICE_BY_PYTHON_WORD.has(word),
  );
  if (keyword !== undefined)
    return `JavaScript has no “${keyword}”. If you mean Python’s ${keyword}, ${ADVICE_BY_PYTHON_WORD.get(keyword)}.`;

  if (previousWord === 'for') return 'JavaScript needs parentheses after “for”, as in for (const item of list) { … }.';
  if (previousWord === 'if' || previousWord === 'while') return `JavaScript needs parentheses, as in ${previousWord} (condition) { … }.`;
  if (/^:\s*$/.test(after) && /(\)|\belse)$/.test(before)) return 'A block is written as { … } in JavaScript, not with a colon.';
  if (/^if [^(].* else /.test(after)) return 'If you mean Python’s “a if condition else b”, write condition ? a : b.';
  return null;
}
