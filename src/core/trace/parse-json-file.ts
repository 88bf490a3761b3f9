// Parses a file that is one JSON document. `JSON.parse` allocates every value before a schema can refuse it, and only some of its errors
// have a position. The text is therefore scanned first.
import { errorResult, formatInteger, ok, type Result } from '../../base/index.ts';
import { quoteForError } from './read-lines.ts';

export interface JsonLimits {
  /** The levels of nested objects and lists. */
  readonly depth: number;
  /** The number of values of any type. */
  readonly values?: number;
  /** The number of objects and lists, which need much more memory than their text. */
  readonly containers?: number;
}

/** `name` starts the error message, which has the line and the column of the first mistake. */
export function parseJsonFile(text: string, name: string, limits: JsonLimits): Result<unknown> {
  const scanner = new JsonScanner(text, limits);
  const mistake = scanner.findMistake();
  if (mistake === null) return ok(JSON.parse(text));
  let [line, lineStart] = [1, 0];
  for (let at = text.indexOf('\n'); at >= 0 && at < scanner.offset; at = text.indexOf('\n', at + 1)) [line, lineStart] = [line + 1, at + 1];
  return errorResult(`${name}, line ${line}, column ${scanner.offset - lineStart + 1}: ${mistake}.`);
}

const LITERAL = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
const ESCAPE = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/y;
/** The rest of a file that ends inside a string, which can be within an escape. */
const CUT_OFF = /^(?:\\(?:u[\da-fA-F]{0,3})?)?\s*$/;
const [QUOTE, BACKSLASH, SPACE] = [0x22, 0x5c, 0x20];
const INCOMPLETE = 'The file is incomplete or damaged';

/** Each method that reads a part of the text returns its mistake, or null. */
class JsonScanner {
  /** The next character to read. After a mistake, its position. */
  offset = 0;
  readonly #text: string;
  readonly #limits: JsonLimits;
  #values = 0;
  #containers = 0;

  constructor(text: string, limits: JsonLimits) {
    this.#text = text;
    this.#limits = limits;
  }

  findMistake(): string | null {
    return this.#readValue(0) ?? (this.#peek() === undefined ? null : this.#describeUnexpected('the end of the file'));
  }

  /** Skips white space, and returns the next character. */
  #peek(): string | undefined {
    let next = this.#text[this.offset];
    while (next === ' ' || next === '\n' || next === '\r' || next === '\t') next = this.#text[++this.offset];
    return next;
  }

  #skip(character: string): boolean {
    if (this.#peek() !== character) return false;
    this.offset++;
    return true;
  }

  #skipMatch(pattern: RegExp): boolean {
    pattern.lastIndex = this.offset;
    if (!pattern.test(this.#text)) return false;
    this.offset = pattern.lastIndex;
    return true;
  }

  #readValue(depth: number): string | null {
    const { values = Infinity } = this.#limits;
    const first = this.#peek();
    if (++this.#values > values) return `found too many values; expected at most ${formatInteger(values)}`;
    if (first === '"') return this.#readString();
    if (first === '{' || first === '[') return this.#readContainer(first === '{' ? '}' : ']', depth + 1);
    return this.#skipMatch(LITERAL) ? null : this.#describeUnexpected('a value, such as a text in straight double quotes');
  }

  #readContainer(end: '}' | ']', depth: number): string | null {
    const { depth: maxDepth, containers = Infinity } = this.#limits;
    if (depth > maxDepth) return `found values that are nested too deeply; expected at most ${maxDepth} levels`;
    if (++this.#containers > containers) return `found too many objects and lists; expected at most ${formatInteger(containers)}`;
    this.offset++;
    if (this.#skip(end)) return null;
    for (;;) {
      const mistake = (end === '}' ? this.#readFieldName() : null) ?? this.#readValue(depth);
      if (mistake !== null || this.#skip(end)) return mistake;
      if (!this.#skip(',')) return this.#describeUnexpected(`a comma or “${end}”`);
      const comma = this.offset - 1;
      if (this.#peek() !== end) continue;
      this.offset = comma;
      return `found a comma before “${end}”; expected none after the last value`;
    }
  }

  #readFieldName(): string | null {
    if (this.#peek() !== '"') return this.#describeUnexpected('the name of a field in straight double quotes');
    return this.#readString() ?? (this.#skip(':') ? null : this.#describeUnexpected('a colon'));
  }

  #readString(): string | null {
    this.offset++;
    while (this.offset < this.#text.length) {
      const code = this.#text.charCodeAt(this.offset);
      if (code < SPACE || (code === BACKSLASH && !this.#skipMatch(ESCAPE))) break;
      if (code !== BACKSLASH) this.offset++;
      if (code === QUOTE) return null;
    }
    if (CUT_OFF.test(this.#text.slice(this.offset))) return `found the end of the file; expected a closing quote. ${INCOMPLETE}`;
    if (this.#text[this.offset] === '\\') return this.#describeUnexpected('an escape such as \\n, or \\\\ for a backslash');
    return 'found a line break, tab or other control character in a text; expected a closing quote, or an escape such as \\n';
  }

  #describeUnexpected(expected: string): string {
    if (this.offset >= this.#text.length) return `found the end of the file; expected ${expected}. ${INCOMPLETE}`;
    const found = this.#text.slice(this.offset, this.offset + 100).split('\n')[0]!;
    if (/^\/[/*]/.test(found)) return `found a comment, which JSON does not allow; expected ${expected}`;
    // A quotation would hide a no-break space or an invisible character.
    const invisible = /^[\p{C}\p{Z}]/u.test(found) && found.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0');
    return `found ${invisible === false ? quoteForError(found, 30) : `the character U+${invisible}`}; expected ${expected}`;
  }
}
