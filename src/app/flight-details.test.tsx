// @vitest-environment happy-dom
// @module-tag slow
import './features.ts';
import { render } from '@testing-library/react';
import { expect, it } from 'vitest';
import { sceneAtEnd } from '../core/view/board/cluster-testing.ts';
import { FlightDetails } from '../ui/panels/inspector/FlightDetails.tsx';

it('shows a message that waits for a paused node', () => {
  const { frame } = sceneAtEnd('cluster 3 exact clients=0\ntimeout n1\nrun 100ms\npause n2\ncommand x=1 to n1\nrun 25ms');
  const { id } = frame.nodes[1]!.deferredMessages!.find(({ type }) => type === 'Accept')!;
  const { container, unmount } = render(<FlightDetails id={id} sentBy={null} frame={frame} />);
  expect(container.textContent).toMatch(/Accept.*waits in the network until n2 resumes.*after n2 resumes/);
  unmount();
});
