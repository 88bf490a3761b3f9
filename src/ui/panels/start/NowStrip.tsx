// Strip below the stage with a description of the current state and one suggestion. Suggestions can be dismissed, and restored from the
// Panels menu.
import { lazy, Suspense, useState } from 'react';
import { Lightbulb, X } from 'lucide-react';
import * as actions from '../../state/actions.ts';
import { termsOf } from '../../../core/sim/terms.ts';
import { useGuide } from '../../../features/homework/state/assigned.ts';
import { useChoices, type Drawer } from '../../state/choices.ts';
import { useRunState } from '../../state/run-state.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { sayNow, sayOpening } from './say-now.ts';
import { suggest, type TryAct } from './suggest.ts';
import './start.css';

const BookmarkCard = lazy(async () => ({ default: (await import('../../../features/bookmarks/ui/BookmarkCard.tsx')).BookmarkCard }));

/** Shows the bookmark at the playhead, if there is one. */
export function Bookmarked() {
  const any = useRunState((s) => (s.run?.bookmarks.length ?? 0) > 0);
  const guide = useGuide();
  // Assignment sheets and lecture notes already show the bookmark's text.
  return <Suspense fallback={null}>{any && (guide === null || guide === 'lesson') && <BookmarkCard />}</Suspense>;
}

/** Number of characters that reliably fit on two lines next to a suggestion. */
const TWO_LINES = 115;

export function NowStrip() {
  const frame = useRunState((s) => s.frame);
  const playing = useRunState((s) => s.playing);
  const engine = useRunState((s) => s.engine);
  const opening = useRunState((s) => s.opening);
  const without = engine === 'stopped' ? 'The engine is not running.' : 'The cluster is starting.';
  const sentence = opening !== null ? sayOpening(opening) : frame === null ? without : sayNow(frame, playing);
  return (
    <div className="now" data-part="now">
      <Sentence key={sentence} text={sentence} />
      <Try />
    </div>
  );
}

/** Not a live region, because the page has its own throttled one. On phones, tapping expands truncated text. */
function Sentence({ text }: { readonly text: string }) {
  const [whole, setWhole] = useState(false);
  return (
    <p
      className="now-sentence"
      data-long={text.length > TWO_LINES || undefined}
      data-whole={whole || undefined}
      onClick={() => setWhole(!whole)}
    >
      <span>{text}</span>
    </p>
  );
}

function Try() {
  const hints = useChoices((c) => c.hints);
  const frame = useRunState((s) => s.frame);
  const run = useRunState((s) => s.run);
  const live = useRunState((s) => s.live);
  // Lessons have their own suggestions, and assignments must be solved without any.
  const guide = useGuide();
  if (guide !== null || !hints || frame === null || run === null) return null;
  const suggestion = suggest(frame, run, live);
  if (suggestion === null) return null;
  const { act, label, keys } = suggestion;
  const says = termsOf(useRunState.getState().frame?.config)(suggestion.says);
  return (
    <div className="now-try" role="group" aria-label="Something to try">
      <Lightbulb className="kit-icon now-bulb" aria-hidden />
      <span className="now-says">{says}</span>
      <Button keys={keys} tooltip={says} onClick={() => perform(act)}>
        {label}
        {keys !== undefined && <KeyHint of={keys} />}
      </Button>
      <IconButton
        icon={X}
        label="Put suggestions away"
        tooltip="Put suggestions away; the Panels menu brings them back"
        look="quiet"
        size="sm"
        onClick={putAway}
      />
    </div>
  );
}

function perform(act: TryAct): void {
  if ('node' in act) void NODE_ACTS[act.kind](act.node);
  else if (act.kind === 'deliver') void actions.deliverFlight(act.flight);
  else if (act.kind === 'heal') void actions.heal();
  else if (act.kind === 'hurry') void actions.hurry();
  else if (act.kind === 'tip') void actions.toTip();
  else openDrawer(act.kind === 'command' ? 'clients' : act.kind);
}

const NODE_ACTS = {
  crash: actions.crash,
  campaign: actions.campaign,
  restart: actions.restart,
  free: actions.freeDisk,
  resume: actions.resumeNode,
  isolate: actions.isolate,
} as const;

function openDrawer(drawer: Drawer): void {
  useChoices.setState((c) => {
    c.drawer = drawer;
  });
}

function putAway(): void {
  useChoices.setState((c) => {
    c.hints = false;
  });
}
