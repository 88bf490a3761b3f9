// The library keeps every public type of every release. Additions are allowed.
// @module-tag slow
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { emitDeclarations, listDeclarations } from './declarations.ts';
import { readRecords, recordPath } from './releases.ts';

const RELEASED = readFileSync(recordPath('5eccacf', 'library.d.ts.txt'), 'utf8');

function missingFrom(declarations: string, released = RELEASED): string[] {
  const current = listDeclarations(declarations);
  return listDeclarations(released).filter((fact) => !current.includes(fact));
}

it.each(readRecords('library.d.ts.txt'))('the library declares every type of release $release', ({ text }) => {
  expect(missingFrom(emitDeclarations(readFileSync('src/api/index.ts', 'utf8')), text)).toEqual([]);
});

describe('the comparison', () => {
  it.each([
    ['export declare const makeWorld', 'export declare const createWorld'],
    ['export interface Chosen', 'interface Chosen'],
    ['scenario?: string', 'scenario: string'],
    ['readonly sentAt: number;', ''],
    ['sentAt: number', 'sentAt?: number'],
    ["'candidate' | 'leader'", "'leader'"],
    ['lines: string', 'lines: string[]'],
    ['trace(): string', 'trace(): Promise<string>'],
    ['trace()', 'trace(title: string)'],
  ])('rejects changing “%s” to “%s”', (before, after) => {
    expect(missingFrom(RELEASED.replace(before, after))).not.toEqual([]);
  });

  it.each([
    ['trace()', 'trace(title?: string)'],
    ['lines: string', 'text: string'],
    ['sentAt: number;', 'sentAt: number; readonly bytes: number;'],
  ])('allows changing “%s” to “%s”', (before, after) => {
    expect(RELEASED).toContain(before);
    expect(missingFrom(RELEASED.replace(before, after))).toEqual([]);
  });
});
