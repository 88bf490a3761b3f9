// The `engine N` line of a scenario or challenge, and the `engine` field of a JSON scenario. These functions do not parse the rest of
// the text.
import { MAX_JSON_SCENARIO_CHARACTERS } from '../../base/index.ts';
import { ENGINE_VERSION } from '../sim/engines.ts';

const ENGINE_LINE = /^engine\s+(\S+)$/;

/** Parses the number after `engine`. Returns null if the word is not a version number. */
export const parseEngineVersion = (word: string): number | null => (/^[1-9]\d{0,5}$/.test(word) ? Number(word) : null);

/**
 * Returns the engine version that the text declares, or null. A malformed declaration is left for the parser to report. Ignores a scenario
 * embedded in a challenge file (after `from below`).
 */
export function declaredEngineVersion(text: string): number | null {
  if (!looksLikeJsonObject(text)) return findEngineLine(text.split('\n'))?.version ?? null;
  const engine = parseObject(text)?.engine;
  return typeof engine === 'number' ? parseEngineVersion(String(engine)) : null;
}

/** Replaces the `engine` directive with an empty comment. Line numbers and blocks are kept. */
export function removeEngineDirective(text: string): string {
  if (declaredEngineVersion(text) === null) return text;
  if (looksLikeJsonObject(text)) return JSON.stringify({ ...parseObject(text), engine: undefined });
  const lines = text.split('\n');
  return lines.with(findEngineLine(lines)!.index, '#').join('\n');
}

/** Adds the `engine` directive after the leading comments and the title, unless the text already names an engine. */
export function insertEngineDirective(text: string, version: number = ENGINE_VERSION): string {
  if (declaredEngineVersion(text) !== null) return text;
  if (looksLikeJsonObject(text)) {
    const json = parseObject(text);
    return json === null || 'engine' in json ? text : JSON.stringify({ ...json, engine: version });
  }
  const lines = text.split('\n');
  const index = lines.findIndex((line) => !/^\s*(#|title\s)/.test(line));
  return lines.toSpliced(index < 0 ? lines.length : index, 0, `engine ${version}`).join('\n');
}

/** Appends the engine version directive to a scenario, so that error messages keep the line numbers of the user's file. */
export const appendEngineDirective = (text: string, version: number): string =>
  looksLikeJsonObject(text) || declaredEngineVersion(text) !== null ? insertEngineDirective(text, version) : `${text}\n\nengine ${version}`;

function findEngineLine(lines: readonly string[]): { readonly index: number; readonly version: number } | null {
  let inExpectedOutput = false;
  for (const [index, untrimmed] of lines.entries()) {
    const line = untrimmed.trim();
    inExpectedOutput = line === '----' || (inExpectedOutput && line !== '');
    if (inExpectedOutput) continue;
    if (/^from\s+below$/.test(line)) break;
    const version = parseEngineVersion(ENGINE_LINE.exec(line)?.[1] ?? '');
    if (version !== null) return { index, version };
  }
  return null;
}

export const looksLikeJsonObject = (text: string): boolean => /^\s*\{/.test(text);

function parseObject(text: string): Readonly<Record<string, unknown>> | null {
  if (text.length > MAX_JSON_SCENARIO_CHARACTERS) return null;
  try {
    return JSON.parse(text) as Record<string, unknown>;
  } catch {
    return null;
  }
}
