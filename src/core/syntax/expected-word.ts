// Words the error for an unknown keyword of the scenario language.
import { nearestWord } from '../../base/nearest-word.ts';

/** Returns the "expected" part of the error: the keyword that `found` may be a misspelling of, or else the whole `list`. */
export function describeExpectedWord(found: string, noun: string, keywords: readonly string[], list = keywords.join(', ')): string {
  const near = nearestWord(found, keywords);
  return near === null ? `${noun}: ${list}` : `${noun}, perhaps “${near}”`;
}
