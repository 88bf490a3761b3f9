// Whether a text that somebody brings is meant as a scenario, in either form, or as a lesson, by its first lines alone. Whether it is one is seen when it is read.
// Apart from the reading, so that the page can ask without it.

const HEAD = 4_000;

/** Of any text: JSON that says so; or a text whose first line that is no comment is its title, engine or cluster. */
export function looksLikeScenario(text: string): boolean {
  const start = text.slice(0, HEAD).trimStart();
  if (start.startsWith('{')) return /"format"\s*:\s*"synod-scenario"/.test(start);
  return /^(title\s+\S|engine\s+\d+$|cluster\s+(n1|[1-9])\b)/.test(firstLine(start));
}

/** Front matter, comments or a long introduction can come before a lesson's first stop. */
const LESSON_HEAD = 200_000;

/** A Markdown title or front matter, with more Markdown below. A scenario may begin with a comment, which looks like a title. */
export function looksLikeLesson(text: string): boolean {
  let start = text.slice(0, LESSON_HEAD).replace(/\r\n?/g, '\n').trimStart();
  while (start.startsWith('<!--') && start.includes('-->')) start = start.slice(start.indexOf('-->') + 3).trimStart();
  if (!/^(#{1,2}[ \t\u00a0]+\S|---[ \t]*\n|<!--|.+\n=+[ \t]*\n)/.test(start) || looksLikeScenario(start)) return false;
  return /\n[^\S\n]*(#{2,3}[ \t\u00a0]+\S|```|~~~)/.test(start.slice(0, HEAD)) || /\n[^\S\n]*(```|~~~)/.test(start);
}

/** Of a file that is a scenario or a trace: a scenario may begin with any word, a trace with a brace. */
export const isScenario = (text: string): boolean => looksLikeScenario(text) || /^[a-z][a-z-]*(\s|$)/.test(firstLine(text.slice(0, HEAD)));

const firstLine = (text: string): string =>
  text
    .split('\n')
    .map((l) => l.trim())
    .find((l) => l !== '' && !l.startsWith('#')) ?? '';
