import { expect, it } from 'vitest';
import { describeChatLinkLimits } from './link-length.ts';

it('lists the chat apps whose message limit a link exceeds', () => {
  expect(describeChatLinkLimits(2_000)).toBe('');
  expect(describeChatLinkLimits(2_001)).toMatch(/\(Discord allows 2,000 characters\)/);
  expect(describeChatLinkLimits(5_000)).toMatch(/\(Discord allows 2,000 characters, Telegram allows 4,096\)/);
});
