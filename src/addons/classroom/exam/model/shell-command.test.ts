import { expect, it } from 'vitest';
import { formatShellCommand } from './shell-command.ts';

const LONG = `${'a'.repeat(73)}'$b`;

it('quotes and breaks a command for PowerShell', () =>
  expect(formatShellCommand(['synod.cmd', 'raft:points=2.5', 'names=A,B’s', LONG, '--seed'], 'powershell').split('\n')).toEqual([
    "synod.cmd raft:points=2.5 'names=A,B’’s' `",
    `('${'a'.repeat(73)}' +`,
    "'''$b') `",
    '--seed',
  ]));

it('quotes and breaks a command for a POSIX shell', () =>
  expect(formatShellCommand(['synod', 'my table.csv', LONG], 'posix').split('\n')).toEqual([
    "synod 'my table.csv' \\",
    `'${'a'.repeat(73)}'\\`,
    String.raw`''\''$b'`,
  ]));
