import { expect, it } from 'vitest';
import { whoRefuses } from './link-length.ts';

it('lists the chat apps whose message limit a link exceeds', () => {
  expect(whoRefuses(2_000)).toBe('');
  expect(whoRefuses(2_001)).toMatch(/\(Discord takes 2,000 characters\)/);
  expect(whoRefuses(5_000)).toMatch(/\(Discord takes 2,000 characters, Telegram takes 4,096\)/);
});
