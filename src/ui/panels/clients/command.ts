import { ok, errorResult, type Result } from '../../../base/result.ts';
import type { Operation } from '../../../protocols/common/entry.ts';
import type { ReadMode } from '../../../protocols/common/client-messages.ts';

const MAX_TYPED_KEY_LENGTH = 16;
const MAX_TYPED_VALUE_LENGTH = 64;
const MAX_VERSION = 1_000_000_000;

export interface CommandFields {
  readonly op: Operation['op'];
  readonly key: string;
  readonly value: string;
  /** The expected version for compare-and-set. 0 means that the key must be absent. */
  readonly expect: string;
}

export const operationNeedsValue = (op: Operation['op']): boolean => op === 'put' || op === 'cas';

/** Returns an error message, or '' if the key is valid. */
export const validateKey = (key: string): string => validateText(key, MAX_TYPED_KEY_LENGTH, 'a key');
export const validateValue = (value: string): string => validateText(value, MAX_TYPED_VALUE_LENGTH, 'a value');

function validateText(text: string, maxLength: number, subject: string): string {
  if (text === '') return `Found nothing; expected ${subject} of 1 to ${maxLength} characters.`;
  if (text.length > maxLength) return `Found ${text.length} characters; expected ${subject} of at most ${maxLength}.`;
  const invalidChar = /[\s\p{C}]/u.exec(text);
  if (invalidChar !== null)
    return `Found ${invalidChar[0].trim() === '' ? 'a space' : 'a sign that cannot be seen'}; expected ${subject} without spaces.`;
  return '';
}

export function validateCasVersion(expect: string): string {
  const n = Number(expect);
  if (/^\d+$/.test(expect.trim()) && n <= MAX_VERSION) return '';
  return `Found ${expect.trim() === '' ? 'nothing' : `“${expect}”`}; expected a version: a whole number, 0 where the key must be absent.`;
}

/** Returns the operation, or the first validation error. */
export function parseCommandFields({ op, key, value, expect }: CommandFields): Result<Operation> {
  const error =
    validateKey(key) || (operationNeedsValue(op) ? validateValue(value) : '') || (op === 'cas' ? validateCasVersion(expect) : '');
  if (error !== '') return errorResult(error);
  switch (op) {
    case 'put':
      return ok({ op, key, value });
    case 'cas':
      return ok({ op, key, value, expect: Number(expect) });
    default:
      return ok({ op, key });
  }
}

/** Explains how a lease read behaves if the required lease is disabled (rules Q3, Q4). Returns '' otherwise. */
export function describeMissingLease(mode: ReadMode, leader: boolean, follower: boolean): string {
  if (mode === 'leader-lease' && !leader) return ' This world has no leases: the quorum is asked each time.';
  if (mode === 'follower-lease' && !(leader && follower)) return ' This world has no follower leases: no follower can answer so.';
  return '';
}
