// Prose in which a technical term opens its definition. The definitions are in the second stage.
import { useEffect, type KeyboardEvent, type MouseEvent } from 'react';
import { capitalize, phrase } from '../../../base/index.ts';
import { protocolHelpOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { hideTooltip, showTooltip, useTooltipStore } from '../../kit/Tooltip.tsx';
import { queueAnnouncement } from '../../state/page/announcements.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { DEFAULT_PROTOCOL, type ProtocolName } from '../../../core/sim/protocol/protocol-registry.ts';
import { findColoredRanges, type NameColors } from '../../../core/view/board/caption-colors.ts';
import { ColoredSlice } from './ColoredText.tsx';
import { loadSecondStage } from '../load-second-stage.ts';

/** Glossary terms that a step may use. A pattern after the colon matches the term's forms, which by default are singular and plural. */
const SHARED =
  'applied:appl(?:y|ies|ied),candidate,commit index,election timeout,fsync,heartbeat,invariant,learner,lease,no-op,partition,pre-vote,quorum:quorums?|majority|majorities,session';
export const listLinkedTerms = (protocol: ProtocolName): string[] => `${SHARED},${protocolHelpOf({ protocol }).linkedTerms}`.split(',');

/** The definitions of other terms, such as "promise", state a rule that an exercise asks the student to find. */
const isLinkedInExercise = (term: string): boolean =>
  [phrase('ballot'), 'slot', 'acceptor', 'chosen', 'commit index', 'invariant'].includes(term);

/** Returns the first use of each term in `text`, in order. */
function findTerms(text: string, protocol: ProtocolName): { readonly term: string; readonly start: number; readonly end: number }[] {
  const uses = listLinkedTerms(protocol).flatMap((entry) => {
    const [term, forms = `${term}s?`] = entry.split(/:(.*)/) as [string, string?];
    const match = new RegExp(String.raw`(?<![\w=-])(?:${forms}|${term}s?)(?![\w=-])`).exec(text);
    return match === null ? [] : { term, start: match.index, end: match.index + match[0].length };
  });
  return uses.sort((a, b) => a.start - b.start).filter((use, i) => i === 0 || use.start >= uses[i - 1]!.end);
}

/** Terms that also occur in `linkedElsewhere` stay plain. */
export function GlossaryText(props: {
  readonly text: string;
  readonly linkedElsewhere?: string;
  readonly colors?: NameColors | undefined;
}) {
  const { text, linkedElsewhere = '', colors = new Map() } = props;
  const protocol = useRunState((s) => s.frame?.config.protocol ?? DEFAULT_PROTOCOL);
  const isExercise = useRunState((s) => s.frame?.config.rules?.isExercise);
  const skipped = findTerms(linkedElsewhere, protocol).map(({ term }) => term);
  const uses = findTerms(text, protocol).filter(({ term }) => !skipped.includes(term) && (!isExercise || isLinkedInExercise(term)));
  const ranges = findColoredRanges(text, colors);
  useEffect(() => hideDefinition, [text]);
  // A translator may replace a term's element by a copy, so the parent handles the events.
  const open = (event: MouseEvent | KeyboardEvent): void => {
    const from = (event.target as Element).closest<HTMLElement>('[data-term]');
    if (from === null || ('key' in event && event.key !== 'Enter' && event.key !== ' ')) return;
    event.preventDefault();
    void showDefinition(from, protocol);
  };
  return (
    <span key={text} role="presentation" onClick={open} onKeyDown={open} onBlur={hideDefinition}>
      {uses.flatMap(({ term, start, end }, i) => [
        <ColoredSlice key={start} text={text} ranges={ranges} from={uses[i - 1]?.end ?? 0} to={start} />,
        <span
          key={term}
          className="glossary-term"
          data-watchable
          role="button"
          tabIndex={0}
          aria-roledescription="glossary term"
          data-term={term}
        >
          <ColoredSlice text={text} ranges={ranges} from={start} to={end} />
        </span>,
      ])}
      <ColoredSlice text={text} ranges={ranges} from={uses.at(-1)?.end ?? 0} />
    </span>
  );
}

function hideDefinition(): void {
  if (useTooltipStore.getState().tip?.anchor.hasAttribute('data-term') === true) hideTooltip();
}

async function showDefinition(anchor: HTMLElement, protocol: ProtocolName): Promise<void> {
  const entry = (await loadSecondStage())?.glossaryOf(protocol).find(({ term }) => term === anchor.dataset['term']);
  if (entry === undefined || !anchor.isConnected) return;
  const text = `${capitalize(entry.term)}: ${entry.definition}`;
  showTooltip({ text, keys: undefined, side: 'top', anchor });
  queueAnnouncement('selection', text);
}
