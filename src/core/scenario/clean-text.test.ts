import { describe, expect, it } from 'vitest';
import { normalizeImportedText } from './clean-text.ts';
import { readScenario } from './scenario-json.ts';
import { BUILT_IN_SCENARIOS } from './built-in-scenarios.ts';

describe('a scenario or a challenge', () => {
  it.each([
    ['title A\rcluster 3\rrun 1ms', 'title A\ncluster 3\nrun 1ms'],
    ['title A\vcluster 3\u2028run 1ms\r\n', 'title A\ncluster 3\nrun 1ms\n'],
    ['```text\ntitle A\ncluster 3\n```\n', '\ntitle A\ncluster 3\n'],
    ['\u001b[1;32mtitle\u001b[0m A\ncluster \u001b[33m3\u001b[m\u001b[K', 'title A\ncluster 3'],
    ['Title A\nCluster 3\nRun until leader', 'title A\ncluster 3\nrun until leader'],
    ['Add\u2011node\ndrop Accept n1 \u2013> n2\ncut n1 \uf0e0 n2', 'add-node\ndrop Accept n1 -> n2\ncut n1 -> n2'],
    ['cluster 3 sync\u2011policy=group break=own\u2013value', 'cluster 3 sync-policy=group break=own-value'],
    ['From world:leader\u2013dies.txt\nGoal no\u2013op 8', 'from world:leader\u2013dies.txt\ngoal no-op 8'],
  ])('%j', (found, plain) => {
    expect(normalizeImportedText(found)).toBe(plain);
  });

  it('preserves titles, comments and values', () => {
    for (const text of [
      'title Slots 1\u20139: \u201cgaps\u201d\u00a0– why?',
      ...['about', 'group', 'try', 'question', 'hint'].map((keyword) => `${keyword} 3\u20135 a\u200cb 👩\u200d🏫`),
      'goal leader\nfrom below\n\n{"format":"synod-trace","title":"3\u20135 a\u200cb"}\n',
      'command x=\u001b[31m',
      '# n1 \u2013> n2',
      'command x=a\u2013b to n1',
      'expect acknowledged x=a\u2013b',
    ])
      expect(normalizeImportedText(text)).toBe(text);
  });

  it('leaves every built-in scenario unchanged', () => {
    for (const { text } of BUILT_IN_SCENARIOS) expect(normalizeImportedText(text)).toBe(text);
  });
});

describe('JSON', () => {
  const TRACE = '{"format":"synod-trace","title":"A \u201cgap\u201d\u00a0\u2013\u2028 \\"why\\" \\\\"}\n{"type":"end"}\n';

  it('has its line endings normalized and its strings preserved', () => {
    expect(normalizeImportedText(TRACE)).toBe(TRACE);
    for (const end of ['\r\n', '\r']) expect(normalizeImportedText(`\ufeff${TRACE.replaceAll('\n', end)}${end}`)).toBe(TRACE);
  });

  it('may be wrapped in a Markdown code fence', () => {
    expect(normalizeImportedText(`\`\`\`json\n${TRACE}\`\`\`\n`)).toBe(TRACE);
  });

  it('is not repaired', () => {
    const typed = '{\n\u201cformat\u201d: \u201csynod-scenario\u201d, "version": 1, "steps": []\n}\n';
    expect(normalizeImportedText(typed)).toBe(typed);
    expect(readScenario(typed)).toMatchObject({ error: expect.stringContaining('line 2, column 1') as string });
  });
});
