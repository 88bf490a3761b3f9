import { expect, it } from 'vitest';
import { notationOf, withNotation } from '../../../base/index.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import { openTraceOrScenario } from '../../../runtime/traces/open-source.ts';
import { findPrintFaults, textsOf } from '../../print/figure-testing.ts';
import { drawRunFigure } from '../../print/run-figure.ts';
import { makeMermaidWriter } from '../../trace/exports/mermaid.ts';
import { replayFlattenedRun } from '../../trace/exports/replay-events.ts';
import { writeExportLines } from '../../trace/exports/testing.ts';

/** Returns the text of the run's Mermaid diagram, and that of its space-time figure. */
function drawDiagrams(text: string): { readonly mermaid: string; readonly figure: string } {
  const { course } = openTraceOrScenario({ name: 'test', text });
  const cursor = makeRunCursor({ name: 'test', text });
  cursor.to(cursor.end, () => undefined);
  const image = drawRunFigure({ ...cursor.frame(), board: cursor.board!('space-time', null) }, { view: 'space-time', answers: 'all' });
  expect(findPrintFaults(image)).toEqual([]);
  const mermaid = [...writeExportLines(makeMermaidWriter(course.header), replayFlattenedRun(course))].join('\n');
  return { mermaid, figure: textsOf(image).join(' ') };
}

const ELECTION = 'timeout n1\nrun until leader n1';

it('names the ballot, the slot and the value in both diagrams, in the course’s notation', () => {
  const gap =
    'command cmp\ncommand ret\nrun until open 2\ndrop Accept 1 n1 -> n2\ndrop Accept 1 n1 -> n3\nrun until synced 2 on n2\ncrash n1';
  const text = `cluster 3 exact clients=0 pre-vote=no\n${ELECTION}\n${gap}\ntimeout n3\nrun until chosen 1 on n3`;
  const { mermaid, figure } = withNotation(notationOf('names=S1 ballots=2.5 values=plain'), () => drawDiagrams(text));
  for (const label of ['Prepare 2.3', 'Promise 2.3, slot 2: ret (1.1)', 'Accept 2.3, slot 1: no-op', 'Accepted 2.3, slot 1'])
    for (const diagram of [mermaid, figure]) expect(diagram).toContain(label);
  expect(mermaid).toMatch(/Request cmp.*Request ret.*slot 1 chosen: no-op/s);
});

it('names the term, the index and the value for Raft', () => {
  const diagrams = drawDiagrams(`cluster 3 exact clients=0 pre-vote=no protocol=raft\n${ELECTION}\nrun until applied 1 on n1`);
  for (const label of ['RequestVote t1', 'Vote t1, yes', 'AppendEntries t1, index 1: no-op', 'AppendReply t1, index 1'])
    for (const diagram of Object.values(diagrams)) expect(diagram).toContain(label);
});

it('lists three votes of a long Promise, counts the others, and cuts nothing off in print', () => {
  const writes = [1, 2, 3, 4, 5].map((n) => `command account=${n}00000`).join('\n');
  const failover = 'run until synced 5 on n2\ncrash n1\ntimeout n3\nrun until leader n3';
  for (const diagram of Object.values(drawDiagrams(`cluster 3 exact clients=0 pre-vote=no\n${ELECTION}\n${writes}\n${failover}`)))
    expect(diagram).toContain('slot 3: account=300000 (1.n1), 2 more up to slot 5');
});
