import { expect, it } from 'vitest';
import { parseLesson } from './parse-lesson.ts';
import { toStudentLesson } from './student-lesson.ts';

const LESSON = '# Quorums\n\n## One\n\n```scenario\ncluster 3\n```\n\nTwo of three.\n';

it.each([LESSON, `---\nlang: de\n---\n${LESSON}`, `${LESSON}\nWrite \`<!-- this -->\`.\n`])('returns %j as it is', (text) => {
  expect(toStudentLesson(text)).toBe(text);
});

it.each([
  `${LESSON}\nWrite \`<!-- this -->\`. <!-- SECRET -->\n\n<!-- SECRET -->\n`,
  `${LESSON}\nA comment starts with \`<!--\`.\n\n<!-- SECRET -->\n`,
  `${LESSON}<!-- SECRET -->\nThree of five.\n`,
  `${LESSON}\n<!-- SECRET, never closed\n`,
  `---\nlang: de # SECRET\n---\n${LESSON}`,
  `---\nsolution: SECRET\n---\n${LESSON}`,
])('removes the comments of %j, and keeps the lesson', (text) => {
  const { lesson } = parseLesson(text);
  expect(lesson).not.toBeNull();
  expect(toStudentLesson(text)).not.toContain('SECRET');
  expect(parseLesson(toStudentLesson(text)).lesson).toEqual(lesson);
});

it('leaves no empty front matter if all of it was private', () => {
  expect(toStudentLesson(`---\nsolution: SECRET\n---\n\n${LESSON}`)).toBe(LESSON);
});
