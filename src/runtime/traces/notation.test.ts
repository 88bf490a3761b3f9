// Checks the texts, pictures and exports of the built-in scenarios in a course's notation.
import { describe, expect, it } from 'vitest';
import { withNotation } from '../../base/index.ts';
import { COURSE_NOTATION, findDefaultNotation } from '../../base/notation/testing.ts';
import { openSteppedScenario } from '../../core/steps/testing.ts';
import { serializeSimState } from '../../core/history/snapshot.ts';
import { BUILT_IN_SCENARIOS } from '../../core/scenario/built-in-scenarios.ts';
import { writeRunExport } from './replay-trace.ts';
import { makeRunCursor } from './run-walker.ts';
import { collectTexts, joinChunks } from './notation-testing.ts';

const SLOW_TIER = ['intro', 'raft-intro', 'own-value'];

describe('in a course’s notation', () => {
  for (const { id, text } of BUILT_IN_SCENARIOS)
    it(`${id} shows nothing in the default notation`, { tags: [SLOW_TIER.includes(id) ? 'slow' : 'soak'] }, () => {
      const protocol = text.includes('protocol=raft') ? 'raft' : 'multi-paxos';
      const texts = withNotation(COURSE_NOTATION, () => collectTexts(text));
      expect(texts.join(' ')).toContain('S1');
      expect(findDefaultNotation(texts, protocol)).toEqual([]);
    });

  for (const { id, text } of BUILT_IN_SCENARIOS)
    it(`${id} stores no names in its state`, { tags: [id === 'own-value' || id === 'two-proposers' ? 'slow' : 'soak'] }, () => {
      const { source, start } = openSteppedScenario(text);
      // A violation has words, and is worded again for display.
      const events = source.momentAt(start).violation?.event ?? start;
      const serialize = (): string => {
        const moment = source.momentAt(0);
        while (moment.event < events) moment.step(source.journal);
        return serializeSimState(moment);
      };
      expect(withNotation({ names: 'S1', ballots: '25', values: 'plain' }, serialize)).toBe(serialize());
    });

  const plain = 'cluster 5 clients=0\ntimeout n5\nrun until leader n5\ncommand v=add to n5\nrun until chosen 1 v=add\ncrash n5\nrun 400ms';
  const course =
    'notation ballots=2.5 words=proposal\ncluster S1 S2 S3 S4 S5 clients=0\ntimeout S5\nrun until leader S5\ncommand add to S5\nrun until chosen 1 add\ncrash S5\nrun 400ms';
  const write = (text: string, format: string): string =>
    joinChunks(writeRunExport({ name: 'A scenario', text }, { format, every: 100_000 }));

  it('a scenario has the same digest', () => {
    const digestOf = (text: string): number => {
      const cursor = makeRunCursor({ name: 'A scenario', text });
      cursor.to(cursor.end, () => undefined);
      return cursor.moment.world.digest();
    };
    expect(withNotation(COURSE_NOTATION, () => digestOf(course))).toBe(digestOf(plain));
  });

  it('a Mermaid diagram has converted labels', () => {
    const diagram = withNotation(COURSE_NOTATION, () => write(course, 'mermaid'));
    expect(diagram).toContain('participant n5 as S5');
    expect(diagram).toContain('chosen: add');
    expect(findDefaultNotation(diagram.match(/: .*/g)!)).toEqual([]);
  });
});
