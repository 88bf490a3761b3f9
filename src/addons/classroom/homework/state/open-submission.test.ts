// @module-tag slow
import { expect, it, vi } from 'vitest';
import type { RunViewModel } from '../../../../runtime/host/protocol.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { openSubmission, useGrading } from './grading.ts';
import type { SubmissionFile } from '../submissions/read-submissions.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { discardRun } from '../../../../ui/state/runs/discard-run.ts';

const MAIN = { id: 1, name: 'main' };
const RUN = { id: 'first', acts: 2, title: 'Homework', author: '', notes: '', bookmarks: [], branches: [MAIN] };
const showRun = (change: object): void => useRunState.setState({ run: { ...RUN, ...change } as unknown as RunViewModel });

vi.mock('../../../../ui/state/runs/open-file.ts', () => ({ openTraceFile: () => Promise.resolve({ ok: true }) }));
vi.mock('../../../../ui/state/controls/actions.ts', () => ({ seekToEvent: vi.fn() }));
vi.mock('../../../../ui/state/runs/discard-run.ts', () => ({ discardRun: vi.fn() }));

it.each([
  [{}, true],
  [{ acts: 3 }, false],
  [{ title: 'Show in class' }, false],
  [{ notes: 'Feedback' }, false],
  [{ bookmarks: [{ branch: 1, event: 0, title: 'Here', text: '' }] }, false],
  [{ branches: [{ ...MAIN, name: 'Mine' }] }, false],
])('after the change %j, opening the next submission deletes the previous run: %s', async (change, deleted) => {
  vi.spyOn(engine, 'request').mockResolvedValue({ event: 0 } as never);
  vi.mocked(discardRun).mockClear();
  useGrading.setState({ submissionFiles: [{ path: 'a.synod', text: '' } as SubmissionFile], open: null });
  showRun({});
  await openSubmission(0, null);
  showRun(change);
  await openSubmission(0, null);
  expect(vi.mocked(discardRun).mock.calls).toEqual(deleted ? [['first']] : []);
});
