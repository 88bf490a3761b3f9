import { expect, it } from 'vitest';
import { describeChatLinkLimits } from './link-length.ts';

it('lists the chat apps whose message limit a link exceeds', () => {
  expect(describeChatLinkLimits(2_000)).toBe('');
  expect(describeChatLinkLimits(2_001)).toMatch(/\(Discord takes 2,000 characters\)/);
  expect(describeChatLinkLimits(5_000)).toMatch(/\(Discord takes 2,000 characters, Telegram takes 4,096\)/);
});
