/** Replaces control and formatting characters, except newlines, so that untrusted text is safe to print in a terminal. */
export const sanitizeForTerminal = (text: string): string => text.replace(/(?!\n)[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, ' ');
