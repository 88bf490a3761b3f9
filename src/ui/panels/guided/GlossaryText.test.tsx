// @vitest-environment happy-dom
// @module-tag slow
import { fireEvent, render, screen, waitFor } from '@testing-library/react';
import { expect, it } from 'vitest';
import { glossaryOf } from '../../../protocols/glossary.ts';
import { useTooltipStore } from '../../kit/Tooltip.tsx';
import { GlossaryText, listLinkedTerms } from './GlossaryText.tsx';

it.each(['multi-paxos', 'raft'] as const)('links only terms that the glossary of %s defines', (protocol) => {
  const defined = glossaryOf(protocol).map(({ term }) => term);
  expect(listLinkedTerms(protocol).filter((entry) => !defined.includes(entry.split(':')[0]!))).toEqual([]);
});

it('links the first use of a term, opens its definition with Enter, and closes it with the text', async () => {
  const text = 'A majority votes for gap=1 in slot 2, and two quorums overlap.';
  const { container, rerender } = render(<GlossaryText text={text} linkedElsewhere="In slots 1–2" />);
  expect(container.textContent).toBe(text);
  expect(screen.getAllByRole('button').map((term) => term.textContent)).toEqual(['majority', 'votes']);
  fireEvent.keyDown(screen.getByRole('button', { name: 'majority' }), { key: 'Enter' });
  await waitFor(() => expect(useTooltipStore.getState().tip?.text).toMatch(/^Quorum: A set of nodes/));
  rerender(<GlossaryText text="n1 crashes." />);
  expect(useTooltipStore.getState().tip).toBeNull();
});
