// Decides by measurement how much of the latest notice the bar shows. notice-bar.css and the header read the result.
import { fontSizeOf } from './observe-size.ts';

/** A second button must leave this width, in multiples of the text size, to a text that is cut off. */
const MIN_TEXT_WIDTH = 24;

/** Sets `data-fit`: `beside` if all fits beside the run's title, `whole` if it fits in place of the title, and otherwise `cut`. */
export function fitNoticeBar(bar: HTMLElement): void {
  const cards = bar.querySelectorAll('.kit-notice');
  const text = cards[0]!.querySelector('.kit-notice-text')!;
  const buttons = [...cards[0]!.querySelectorAll('.kit-notice-actions > *')];
  const isTextWhole = (): boolean => text.scrollHeight <= text.clientHeight + 1;
  const isTitleWhole = (): boolean => text.querySelector('h3')!.getBoundingClientRect().bottom <= text.getBoundingClientRect().bottom + 2;
  const isButtonWhole = (button: Element): boolean => button.clientHeight < bar.clientHeight - 2;
  for (const button of buttons) button.removeAttribute('data-omitted');
  for (const fit of cards.length === 1 ? ['beside', 'whole'] : []) {
    bar.setAttribute('data-fit', fit);
    // A title on its own line is easier to read, but takes more room.
    for (const isStacked of [true, false]) {
      bar.toggleAttribute('data-stacked', isStacked);
      if (isTextWhole() && buttons.every(isButtonWhole)) return;
    }
  }
  bar.removeAttribute('data-stacked');
  bar.setAttribute('data-fit', 'cut');
  for (const [i, button] of [...buttons.entries()].reverse()) {
    const leavesRoom = i === 0 ? isTitleWhole() : isTextWhole() || text.clientWidth >= MIN_TEXT_WIDTH * fontSizeOf(text);
    if (leavesRoom && isButtonWhole(button)) return;
    button.setAttribute('data-omitted', '');
  }
}
