import { expect, it } from 'vitest';
import { sanitizeForTerminal } from './sanitize-terminal.ts';

it('replaces escape characters and bidirectional overrides', () => {
  expect(sanitizeForTerminal('a\u001b[2Jb\u202ec\n')).toBe('a [2Jb c\n');
});

it('keeps joined emoji and Persian words whole', () => {
  const title = '👩\u200d🏫 می\u200cخواهم';
  expect(sanitizeForTerminal(title)).toBe(title);
});
