// Whether a text that somebody brings is meant as a scenario, in either form, or as a lesson, by its first lines alone. Whether it is one is seen when it is read.
// Apart from the reading, so that the page can ask without it.

const HEAD = 4_000;

/** Of any text: JSON that says so; or a text whose first line that is no comment is its title, engine or cluster. */
export function looksLikeScenario(text: string): boolean {
  const start = text.slice(0, HEAD).trimStart();
  if (start.startsWith('{')) return /"format"\s*:\s*"synod-scenario"/.test(start);
  return /^(title\s+\S|engine\s+\d+$|cluster\s+(n1|[1-9])\b)/.test(firstLine(start));
}

/** A text with a title as Markdown has it, and with more of Markdown below. A scenario may begin with a comment, which looks like a title. */
export function looksLikeLesson(text: string): boolean {
  const start = text
    .slice(0, HEAD)
    .replace(/^\ufeff/, '')
    .trimStart();
  return /^#{1,2}[ \u00a0]\S/.test(start) && /[\r\n]\s*(#{2,3}[ \u00a0]\S|```|~~~)/.test(start) && !looksLikeScenario(start);
}

/** Of a file that is a scenario or a trace: a scenario may begin with any word, a trace with a brace. */
export const isScenario = (text: string): boolean => looksLikeScenario(text) || /^[a-z][a-z-]*(\s|$)/.test(firstLine(text.slice(0, HEAD)));

const firstLine = (text: string): string =>
  text
    .split('\n')
    .map((l) => l.trim())
    .find((l) => l !== '' && !l.startsWith('#')) ?? '';
