import { TranslatableText } from '../../../ui/kit/TranslatableText.tsx';

/** Renders a text in which backticks mark code. A translator does not change the code. */
export function CodeText({ text }: { readonly text: string }) {
  return text.split('`').map((part, i) => (i % 2 === 0 ? <TranslatableText key={i} text={part} /> : <code key={i}>{part}</code>));
}
