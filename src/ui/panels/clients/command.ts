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
  if (text === '') return `Enter ${subject} of 1 to ${maxLength} characters.`;
  if (text.length > maxLength) return `Enter ${subject} of at most ${maxLength} characters. This one has ${text.length}.`;
  const invalidChar = /[\s\p{C}]/u.exec(text);
  if (invalidChar !== null) return `Enter ${subject} without ${invalidChar[0].trim() === '' ? 'spaces' : 'invisible characters'}.`;
  return '';
}

export function validateCasVersion(expect: string): string {
  const n = Number(expect);
  if (/^\d+$/.test(expect.trim()) && n <= MAX_VERSION) return '';
  return 'Enter the version as a whole number. Use 0 if the key must not exist.';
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
  if (mode === 'leader-lease' && !leader) return ' Leases are off, so the leader asks a quorum for every read.';
  if (mode === 'follower-lease' && !(leader && follower)) return ' Follower leases are off, so followers cannot serve this read.';
  return '';
}
