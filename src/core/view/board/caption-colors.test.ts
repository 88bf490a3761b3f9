import { expect, it } from 'vitest';
import { openSteppedScenario } from '../../steps/testing.ts';
import { ballotColor } from '../drawing/colors.ts';
import { findNameColors } from './caption-colors.ts';
import { scenesOfSteps } from './cluster-testing.ts';

it('colors a no-op like the one that the step is about, although the log has an earlier one', () => {
  const run = openSteppedScenario(
    'cluster 3 protocol=raft clients=0 pre-vote=no client-timeout=5s\ntimeout n1\nrun 200ms\ncommand x=1 to n1\nrun until in flight 2 AppendEntries 2\ndrop all AppendEntries 2\nrun 3ms\ncrash n1\nrun 2s\nrestart n1\nrun 500ms',
  );
  const { frame, step, colors } = scenesOfSteps(run).find((scene) => scene.frame.board!.log.rows[0]!.disk!.cells[1]!.replaced)!;
  const [first, second] = frame.log.truth.map(({ ballot }) => ballotColor(colors, ballot));
  expect(second).not.toBe(first);
  expect(findNameColors(step!.claims, frame, colors).get('no-op')).toBe(second);
});
