// How long a link may be, and where one of its length passes.

/** RFC 9110 §4.1 asks everybody to take addresses of 8,000 characters. Browsers take more; what rewrites links on their way often does not. */
export const MAX_LINK = 8_000;

/** What programs take in one message. A longer one is refused, or sent in pieces, which breaks the link. */
const CHATS = [
  { name: 'Discord', takes: 2_000 },
  { name: 'Telegram', takes: 4_096 },
] as const;

/** A sentence on who does not take a link of this length; '' where nobody is known. */
export function whoRefuses(length: number): string {
  const short = CHATS.filter((c) => c.takes < length);
  if (short.length === 0) return '';
  const said = short.map((c, i) => `${c.name} takes ${c.takes.toLocaleString('en')}${i === 0 ? ' characters' : ''}`).join(', ');
  return `Some chat programs cut or refuse a link of this length (${said}): send a file there.`;
}
