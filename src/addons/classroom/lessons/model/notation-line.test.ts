import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { notationOf, withNotation } from '../../../../base/index.ts';
import { parseChallenge } from '../../../../core/scenario/challenge.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { parseScenario } from '../../../../core/scenario/parse-scenario.ts';
import { extractExampleLesson, toExampleIn } from './guide.ts';
import { withNeededNotationLines, withNotationLines } from './notation-line.ts';
import { parseLesson } from './parse-lesson.ts';

const COURSE = notationOf('names=S1 ballots=2.5 values=commands');
const LINE = 'notation names=S1 ballots=2.5';
const lessonOf = (...scenarios: string[]): string =>
  `# T\n\nAbout.\n${scenarios.map((text, i) => `\n## Step ${i}\n\n\`\`\`scenario\n${text}\n\`\`\`\n\nText.\n`).join('')}`;

it.each(['\n', '\r\n'])('declares the missing fields at the start of each run, once (%j)', (newline) => {
  const text = lessonOf('cluster 3', 'crash n1', 'cluster A B C').replaceAll('\n', newline);
  const expected = lessonOf(`${LINE}\ncluster 3`, 'crash n1', 'notation ballots=2.5\ncluster A B C').replaceAll('\n', newline);
  expect(withNotationLines(text, COURSE)).toBe(expected);
  expect(withNotationLines(expected, COURSE)).toBe(expected);
});

it.each(['', '# T', lessonOf(`${LINE}\ncluster x=`)])('adds nothing to %j', (text) => {
  expect(withNotationLines(text, COURSE)).toBe(text);
});

it('declares the notation while typing only if the author has used it', () => {
  expect(withNeededNotationLines(lessonOf('cluster 3', 'crash S1'), COURSE)).toBe(lessonOf(`${LINE}\ncluster 3`, 'crash S1'));
  for (const text of [lessonOf('crash n1'), lessonOf('explode'), lessonOf('notation names=\ncrash S1')])
    expect(withNeededNotationLines(text, COURSE)).toBe(text);
});

it.each(['names=S1 values=plain words=proposal', 'names=A ballots=25', 'names=Ann,Bob,Cy'])('writes the example with %s', (line) => {
  const text = toExampleIn(notationOf(line), extractExampleLesson(readFileSync('docs/reference/lessons.md', 'utf8')));
  const { errors, warnings, scenarios } = parseLesson(text);
  expect([...errors, ...warnings]).toEqual([]);
  expect(text).not.toMatch(line.includes('plain') ? /n1|[xv]=|vote/ : /n1/);
  expect(loadAndSetUpScenario(scenarios.at(-1)!)).toMatchObject({ ok: true, value: { notation: notationOf(line) } });
});

it.each([
  [() => parseScenario('cluster 3\ntimeout S1'), 'expected a node, n1 to n3, or the line “notation names=S1”'],
  [() => parseScenario('cluster A B C\ntimeout S1'), 'expected a node, A to C.'],
  [() => parseScenario('cluster 3\nexpect promised 3.S2 on n1'), 'such as 3.n2'],
  [() => parseChallenge('goal crashed S3\nfrom world:calm', 'c'), 'such as n3'],
  [() => parseLesson(`${lessonOf('cluster 3')}\n- Look at log S2: here`).errors, 'such as “n2 slot'],
  [() => parseLesson(`${lessonOf('cluster 3')}\n- Try: a\n- Goal: crashed S3\n- Done: b`).errors, 'such as n3'],
])('an error names only what the file accepts (%#)', (parse, expected) => {
  expect(withNotation(COURSE, () => JSON.stringify(parse()))).toContain(expected);
});
