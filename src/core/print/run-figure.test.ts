// @module-tag slow
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../base/tier-testing.ts';
import { makeRunCursor } from '../../runtime/traces/run-walker.ts';
import { BOARD_VIEWS, type BoardView } from '../history/run-annotations.ts';
import { DEFAULT_SCENARIO, findBuiltInScenario } from '../scenario/built-in-scenarios.ts';
import type { ClaimKind } from '../claims/claim.ts';
import type { Frame } from '../view/frame.ts';
import { findPrintFaults, textsOf } from './figure-testing.ts';
import { drawRunFigure } from './run-figure.ts';
import { drawLogTableFigure } from './grid-figure.ts';

/** Returns the frame at the scenario's last step of a kind, or at its end. */
function frameOf(text: string, view: BoardView, kind?: ClaimKind): Frame {
  const walk = makeRunCursor({ name: 'test', text });
  const { event, index } =
    kind === undefined ? { event: walk.end, index: 0 } : [...walk.steps(0, walk.end)].findLast((s) => s.kind === kind)!;
  walk.to(event, () => undefined);
  return { ...walk.frame(), board: walk.board(view, { index }) };
}

describe.each(['multi-paxos', 'raft'])('figures of %s', (protocol) => {
  eachByTier(
    it,
    { slow: (nodes) => nodes === (protocol === 'raft' ? 1 : 9) },
    [1, 3, 6, 9],
  )('are gray, with whole labels of at least 8 pt, for %i nodes', (nodes) => {
    const start = `cluster ${nodes} protocol=${protocol} clients=2\ntimeout n1\nrun until acknowledged 14`;
    const scenarios = nodes === 1 ? [start] : [`${start}\nrun 7ms`, `${start}\ncrash n1\ntimeout n2\nrun 25ms`];
    for (const scenario of scenarios)
      for (const view of BOARD_VIEWS) {
        const frame = frameOf(scenario, view);
        for (const answers of ['all', 'none'] as const) {
          const image = drawRunFigure(frame, { view, answers, title: 'A long title '.repeat(9), caption: '共识'.repeat(40) });
          expect(findPrintFaults(image), `${view}, ${answers}`).toEqual([]);
        }
      }
  });
});

it('wraps long message labels', () => {
  const scenario = 'cluster 3 exact clients=0\ntimeout n1\nrun until leader n1\ncommand balance=1234567890123 to n1\nrun 15ms';
  const image = drawRunFigure(frameOf(scenario, 'cluster', 'propose'), { view: 'cluster', answers: 'all' });
  expect(textsOf(image).join('')).toContain('balance=1234567890123');
  expect(textsOf(image).join('')).not.toMatch(/Accept.*…/);
  expect(findPrintFaults(image)).toEqual([]);
});

it('continues a long table below, and wraps long values', () => {
  const entries = Array.from({ length: 30 }, (_, i) => ({ ballot: { round: 12, node: 9 }, value: 'x'.repeat(i + 1) }));
  const image = drawLogTableFigure({ protocol: 'multi-paxos', rows: Array.from({ length: 9 }, () => ({ promised: null, entries })) });
  expect(findPrintFaults(image)).toEqual([]);
  expect(textsOf(image)).toContain('30');
  expect(textsOf(image).join('')).not.toMatch(/…|Promised/);
});

describe('the question version', () => {
  const FAILOVER = `${DEFAULT_SCENARIO.text}\nrun 150ms`;
  const draw = (frame: Frame, view: BoardView, answers: 'all' | 'none'): string => {
    const image = drawRunFigure(frame, { view, answers });
    return `${textsOf(image).join('\n')}\n${image.description}`;
  };

  it('leaves out the global view, the chosen marks and the proposals, also from the alt text', () => {
    const frame = frameOf(FAILOVER, 'both', 'fill');
    for (const answer of ['global view', 'known to be chosen', 'no-op']) expect(draw(frame, 'both', 'all')).toContain(answer);
    expect(draw(frame, 'both', 'none')).not.toMatch(/global view|chosen|shaded|no-op|∅|Accept/i);
    expect(draw(frame, 'both', 'none')).toContain('w=31');
  });

  it('leaves out the future of a diagram that reaches beyond the moment', () => {
    const elected = frameOf(FAILOVER, 'space-time', 'elected');
    const frame = { ...elected, board: { ...elected.board!, history: frameOf(FAILOVER, 'space-time').board!.history! } };
    expect(draw(frameOf(FAILOVER, 'space-time'), 'space-time', 'all')).toMatch(/no-op/);
    expect(draw(frame, 'space-time', 'none')).toMatch(/Prepare/);
    expect(draw(frame, 'space-time', 'none')).not.toMatch(/Accept 2\.|chosen|no-op/);
  });
});

it('has the brackets below the global view, except in the question version', () => {
  const frame = frameOf(findBuiltInScenario('churn')!.text, 'log');
  const [complete, question] = (['all', 'none'] as const).map((answers) => drawRunFigure(frame, { view: 'log', answers }));
  expect(textsOf(complete!)).toEqual(expect.arrayContaining(['Phase 1', 'Prepare 1.n1']));
  expect(complete!.description).toContain('Phase 1 of n1, ballot 1.n1: slots 1–3.');
  expect(findPrintFaults(complete!)).toEqual([]);
  expect([...textsOf(question!), question!.description].join(' ')).not.toMatch(/Phase 1|Prepare/);
});
