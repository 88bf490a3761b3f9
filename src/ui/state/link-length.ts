/** RFC 9110 §4.1 recommends supporting URLs of 8,000 characters. Browsers accept more, but link rewriters often do not. */
export const MAX_LINK = 8_000;

/** Message length limits of chat apps. Longer messages are rejected or split, which breaks a link. */
const CHATS = [
  { name: 'Discord', takes: 2_000 },
  { name: 'Telegram', takes: 4_096 },
] as const;

/** Returns a warning that lists the chat apps whose limit the link exceeds, or '' if there are none. */
export function whoRefuses(length: number): string {
  const short = CHATS.filter((c) => c.takes < length);
  if (short.length === 0) return '';
  const said = short.map((c, i) => `${c.name} takes ${c.takes.toLocaleString('en')}${i === 0 ? ' characters' : ''}`).join(', ');
  return `Some chat programs cut or refuse a link of this length (${said}): send a file there.`;
}
