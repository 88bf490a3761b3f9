import { expect, it } from 'vitest';
import { runCli } from './testing.ts';

const QUESTION = '### Question: Who leads?\n- [x] n1\n  > Right. It was first.\n- [ ] n2\n';

it.each([
  ['', expect.stringMatching(/^-: warning: .*“Second”/) as unknown],
  ['- Worksheet: no figure', ''],
])('a worksheet warns only about a step without a worksheet field (%j)', async (field, err) => {
  const lesson = `# Title\n## First\n~~~scenario\ncluster 3\n~~~\n${QUESTION}## Second\n${field}\n${QUESTION}`;
  expect(await runCli(['handout', 'worksheet', '-'], lesson)).toEqual({ code: 0, out: expect.stringContaining('Question 2'), err });
});
