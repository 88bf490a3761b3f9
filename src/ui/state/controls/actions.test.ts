import { beforeEach, expect, it, vi } from 'vitest';
import { crashNode, sendExactInput, spliceInput } from './actions.ts';
import { engine } from '../engine/engine-client.ts';
import { useRunState } from '../engine/run-state.ts';
import { runScript } from './scripts.ts';
import { toBookmarkViewModel } from '../../../runtime/host/queries/bookmark-view-model.ts';

const request = vi.spyOn(engine, 'request');
const START = toBookmarkViewModel({ branch: 1, event: 9, at: 0, title: 'Task', text: 'goal leader' });
const showEvent = (event: number): void =>
  useRunState.setState({ notices: [], run: { bookmarks: [START], branches: [], storage: {} } as never, frame: { event } as never });

beforeEach(() => void request.mockReset().mockResolvedValue({} as never));

it.each([
  ['a menu', () => crashNode(1)],
  ['the slider', () => spliceInput({ kind: 'set', field: 'syncMicros', value: 5_000 })],
  ['a button', () => runScript('send')],
])('lets %s act only from an assignment’s start on', async (_name, act) => {
  showEvent(START.event - 1);
  await act();
  expect(request).not.toHaveBeenCalled();
  useRunState.getState().notices[0]!.action!.run();
  await vi.waitFor(() => expect(request).toHaveBeenLastCalledWith('seek', { event: START.event }));
  request.mockClear();
  showEvent(START.event);
  await act();
  expect(request).toHaveBeenCalledOnce();
});

it('applies the console’s input at the playhead, without a rewind or a refusal', async () => {
  const input = { kind: 'drop', flight: 3 } as const;
  showEvent(START.event - 1);
  await sendExactInput(input);
  expect(request.mock.calls).toEqual([['input', { input }]]);
});
