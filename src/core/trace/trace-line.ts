/** Escapes U+FFFD, because the reader treats a raw one as evidence of invalid UTF-8. */
export const toTraceLine = (line: object): string => JSON.stringify(line).replaceAll('\ufffd', '\\ufffd');
