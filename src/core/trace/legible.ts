// Texts of strangers, for a terminal.

/** The text without characters that could steer a terminal. */
export const legible = (text: string): string => text.replace(/(?!\n)[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, ' ');
