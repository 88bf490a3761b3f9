/**
 * Replaces control and formatting characters, so that untrusted text is safe to print in a terminal. Newlines remain, as do the zero-width
 * joiner and non-joiner, which emoji and scripts such as Persian need.
 */
export const sanitizeForTerminal = (text: string): string => text.replace(/(?!\n|\p{Join_Control})[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, ' ');
