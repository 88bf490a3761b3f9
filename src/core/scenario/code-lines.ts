// Rule code in a scenario: a `rules` line, and then one `code` line for each line of the source.
import type { RuleCode } from '../../consensus/rule-code.ts';
import { throwUnexpectedToken, type TokenReader } from '../syntax/token-reader.ts';

const JSON_STRING = /^"([^"\\\p{Cc}]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*"$/u;
/** Characters that an editor or the cleaning of imported text could change. */
const FRAGILE_CHARACTERS = /(?!\t)[\p{Cc}\p{Cs}\u2028\u2029\ufeff\ufffd]/gu;

/** Reads `api=1`, optionally `exercise`, and optionally `focus` with the IDs of properties. */
export function takeRulesOptions(words: TokenReader): string {
  words.require('api=1', 'api=1');
  const options = words.takeIf('exercise') ? 'api=1 exercise' : 'api=1';
  if (words.done) return options;
  words.require('focus', 'focus, or the end of the line');
  return `${options} focus ${words.rest()}`.trimEnd();
}

/** Reads the rest of a `code` line with its spaces. */
export function takeCodeText(words: TokenReader): string {
  words.rest();
  const text = words.text.trim().slice('code '.length);
  return decodeLine(text).includes('\n') ? throwUnexpectedToken(text, 'one line of code') : text;
}

const decodeLine = (text: string): string => (JSON_STRING.test(text) ? (JSON.parse(text) as string) : text);

/** A line that would not survive as plain text is written as a JSON string. */
function encodeLine(line: string): string {
  if (line === line.trimEnd() && line.search(FRAGILE_CHARACTERS) < 0 && !JSON_STRING.test(line)) return line;
  return JSON.stringify(line).replace(FRAGILE_CHARACTERS, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Combines the texts of a `rules` line and its `code` lines. */
export function assembleRuleCode(options: string, codeTexts: readonly string[]): RuleCode {
  const words = options.split(' ');
  const isExercise = words[1] === 'exercise';
  const [focusKeyword, ...focus] = words.slice(isExercise ? 2 : 1);
  return {
    api: 1,
    source: codeTexts.map(decodeLine).join('\n'),
    ...(focusKeyword !== undefined && { focus }),
    ...(isExercise && { isExercise }),
  };
}

export function printRuleCode(rules: RuleCode | undefined): string[] {
  if (rules === undefined) return [];
  const focus = rules.focus === undefined ? [] : ['focus', ...rules.focus];
  const code = rules.source.split('\n').map((line) => `code ${encodeLine(line)}`.trimEnd());
  return [[`rules api=${rules.api}`, ...(rules.isExercise ? ['exercise'] : []), ...focus].join(' '), ...code];
}
