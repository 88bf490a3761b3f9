// @vitest-environment happy-dom
// @module-tag slow
import { cleanup, render, screen } from '@testing-library/react';
import type { ReactNode } from 'react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { Button } from '../kit/Button.tsx';
import { Markup } from '../kit/Markup.tsx';
import { translatePage } from './translator-testing.ts';

afterEach(cleanup);

const Dot = (): ReactNode => <i />;
const Label = ({ text }: { readonly text: string }): ReactNode => text;

describe('on a translated page', () => {
  it.each<[string, (on: boolean) => ReactNode, string, string]>([
    ['adjacent text', (on) => <>{on ? 911 : 370} events</>, '370 events', '911 events'],
    ['text beside an element', (on) => [<Dot key="dot" />, on ? 'Restart' : 'Crash'], 'Crash', 'Restart'],
    ['conditional text', (on) => [on && 'leader', <b key="b">!</b>], '!', 'leader!'],
    ['an element inserted before text', (on) => [on && <b key="b">new </b>, 'slot'], 'slot', 'new slot'],
    ['an element inserted before a space', (on) => [on && <b key="a">a</b>, ' ', <b key="b">b</b>], ' b', 'a b'],
    ['text that becomes an element', (on) => (on ? <b>chosen</b> : 'open'), 'open', 'chosen'],
    ['a nested list', (on) => [<Dot key="dot" />, on ? ['one', 'two'] : ['one']], 'one', 'onetwo'],
    ['the only child of a fragment', (on) => <>{on ? 'up' : 'down'}</>, 'down', 'up'],
    ['text that a component returns', (on) => <Label text={on ? 'up' : 'down'} />, 'down', 'up'],
    [
      'a key after a spread',
      (on) => (
        <b {...{ id: 'b' }} key="b">
          {on && 'new '}
          <Dot />
          slot
        </b>
      ),
      'slot',
      'new slot',
    ],
    ['the label of a button', (on) => <Button>{on ? 'Pause' : 'Play'}</Button>, 'Play', 'Pause'],
    ['Markdown', (on) => <Markup nodes={on ? ['a', 'b'] : ['c']} />, 'c', 'ab'],
  ])('%s stays current', (_, content, offText, onText) => {
    const { container, rerender } = render(<p>{content(false)}</p>);
    for (const on of [true, false, true]) {
      translatePage();
      rerender(<p>{content(on)}</p>);
      translatePage();
      expect(container.textContent).toBe((on ? onText : offText).toUpperCase());
    }
  });

  it('leaves identifiers and message names in prose unchanged', () => {
    const { container } = render(<Markup nodes={['n3 answers the Prepare for 2.n1 with a Promise and a CatchUpReply; c1#7 sets x=1.']} />);
    translatePage();
    expect(container.textContent).toBe('n3 ANSWERS THE Prepare FOR 2.n1 WITH A Promise AND A CatchUpReply; c1#7 SETS x=1.');
  });

  it('leaves code and identifiers unchanged', () => {
    const { container } = render(
      <p>
        <code>crash</code> <span className="wide mono">put</span> <b>n{1}</b> <b>2.n1, c1#7</b> <b>x=1</b> <b>node n1</b>{' '}
        <code translate="yes">prose</code>
      </p>,
    );
    translatePage();
    expect(container.textContent).toBe('crash put n1 2.n1, c1#7 x=1 NODE N1 PROSE');
  });
});

describe('the rendered DOM', () => {
  it('has one element per run of text, and no box for a space', () => {
    const node = 5;
    const { container } = render(
      <div>
        <Dot /> <Dot />
        Restart n{node}
        {null} now
      </div>,
    );
    expect(container.firstElementChild!.innerHTML).toBe(
      '<i></i><synod-text style="display: contents;"> </synod-text><i></i><synod-text>Restart n5 now</synod-text>',
    );
  });

  it('has no added element in options and SVG text', () => {
    const node = 5;
    const { container } = render(
      <div>
        <select>
          <option>Node {node}</option>
        </select>
        <svg>
          <title>
            <>Node {node}</>
          </title>
          <text>
            Node <tspan>{node}</tspan>
          </text>
        </svg>
      </div>,
    );
    expect(container.textContent).toBe('Node 5Node 5Node 5');
    expect(container.querySelector('synod-text')).toBeNull();
  });

  it('keeps an element mounted when the text around it changes, without key warnings', () => {
    const consoleError = vi.spyOn(console, 'error');
    const field = (unit: string | null): ReactNode => (
      <label>
        {unit !== null && 'Delay in '}
        {unit}
        <input />
      </label>
    );
    const { rerender } = render(field(null));
    const input = screen.getByRole('textbox');
    rerender(field('ms'));
    expect(screen.getByRole('textbox', { name: 'Delay in ms' })).toBe(input);
    expect(consoleError).not.toHaveBeenCalled();
  });
});
