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

/** Returns the JavaScript form of the Python syntax at `offset`, the position of a syntax error. Returns null if it recognizes none. */
export function explainPythonSyntax(text: string, offset: number): string | null {
  const before = text.slice(0, offset).split('\n').at(-1)!.trimEnd();
  const after = text.slice(offset).split('\n', 1)[0]!;
  if (before.endsWith('#') || /^#[a-z]/i.test(after)) return 'A comment starts with // in JavaScript, not with #.';
  if (/^not\s+in\b/.test(after)) return 'JavaScript has no “not in”. For an array, write !list.includes(item).';

  const previousWord = before.split(/[^\w$.]/).at(-1)!;
  const nextWord = /^[\w$]*/.exec(after)![0];
  // A Python keyword is a valid JavaScript name, so the error may be at the following word.
  // `elif (…)` is a valid call, so the error is at the following brace.
  const candidates = /\belif\s*\(.*\)$/.test(before) ? ['elif'] : [nextWord, previousWord];
  const keyword = candidates.find((word) => ADVICE_BY_PYTHON_WORD.has(word));
  if (keyword !== undefined)
    return `JavaScript has no “${keyword}”. If you mean Python’s ${keyword}, ${ADVICE_BY_PYTHON_WORD.get(keyword)}.`;

  if (previousWord === 'for') return 'JavaScript needs parentheses after “for”, as in for (const item of list) { … }.';
  if (previousWord === 'if' || previousWord === 'while') return `JavaScript needs parentheses, as in ${previousWord} (condition) { … }.`;
  if (/^:\s*$/.test(after) && /(\)|\belse)$/.test(before)) return 'A block is written as { … } in JavaScript, not with a colon.';
  if (/^if\b[^;{]*\belse\b/.test(after)) return 'If you mean Python’s “a if condition else b”, write condition ? a : b.';
  return null;
}
