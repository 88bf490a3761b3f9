import { TextList } from '../../kit/Lists.tsx';

/** The board's text for screen readers. `sentences` is null during playback, when its constant changes would crowd out announcements. */
export function BoardDescription({ sentences }: { readonly sentences: readonly string[] | null }) {
  if (sentences === null) return <p className="unseen">Pause to read the board in sentences.</p>;
  return <TextList className="unseen" aria-label="The board in sentences" items={sentences} />;
}
