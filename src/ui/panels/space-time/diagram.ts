// View state and rendering of the space-time diagram, outside React. On each paint it updates the view, requests the needed data and draws
// on the canvas. React is notified only of infrequent changes.
import type { Micros } from '../../../base/units.ts';
import { invalidate } from '../../state/frame-source.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { Colours } from '../../../core/view/picture/colours.ts';
import { litOf, type Chosen, type Lit } from '../../../core/view/space-time/causes.ts';
import { drawSpaceTime } from '../../../core/view/space-time/draw.ts';
import { placeLabels, type PlacedLabel } from '../../../core/view/space-time/labels.ts';
import {
  atItsEnd,
  firstScale,
  followed,
  layoutDiagram,
  passesTooFast,
  revealed,
  spanOf,
  withinRun,
  withinScale,
  zoomed,
  type DiagramLayout,
  type DiagramView,
} from '../../../core/view/space-time/layout.ts';
import type { SpaceTime } from '../../../core/view/space-time/model.ts';
import type { Hit } from '../../../core/view/space-time/pick.ts';
import { withPresent } from '../../../core/view/space-time/present.ts';
import type { DiagramScene } from '../../../core/view/space-time/scene.ts';
import { CanvasPen, type Canvas2D } from './canvas-pen.ts';
import type { StretchFeed } from './feed.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
  /** Font size of small text, in px. */
  readonly unit: number;
}

export interface Looks {
  readonly chosen: Chosen;
  readonly heartbeats: boolean;
  readonly unfolded: boolean;
  /** Scroll page by page instead of smoothly. */
  readonly turning: boolean;
}

/** The playback state that the diagram depends on. */
export interface Going {
  readonly key: string;
  readonly playing: boolean;
  readonly speed: number;
  readonly tip: number;
}

const NOBODY: Chosen = { event: null, flight: null, slot: null, node: null, command: '' };
const OUTLINES_KEPT = 200;

export class Diagram {
  /** Called when state that React renders may have changed. */
  onChange: () => void = () => undefined;
  /** Called when the view is moved by anything other than d3-zoom. */
  onMoved: (view: DiagramView) => void = () => undefined;
  follows = true;
  /** True when playback is too fast to follow, so the diagram shows one loaded range at a time. */
  fast = false;
  #onHeight: (height: number) => void = () => undefined;
  #feed: StretchFeed;
  #view: DiagramView | null = null;
  #size: Size | null = null;
  #scrolled = 0;
  #height = 0;
  #scene: DiagramScene | null = null;
  #outlines = new Map<string, Path2D>();
  #stretch: SpaceTime | null = null;
  #memo = { layout: memo(layoutOf), labels: memo(labelsOf), lit: memo(litOf), present: memo(withPresent) };

  constructor(feed: StretchFeed, scale: number | null) {
    this.#feed = feed;
    if (scale !== null) this.#view = { scale: withinScale(scale), x: 0 };
  }

  /** The most recently drawn scene, used for hit testing, keyboard navigation and the text alternative. */
  get scene(): DiagramScene | null {
    return this.#scene;
  }

  get view(): DiagramView | null {
    return this.#view;
  }

  /** The items that are highlighted when `hit` is selected. */
  litFor(hit: Hit): Lit | null {
    const chosen = {
      ...NOBODY,
      ...(hit.kind === 'event' ? { event: hit.event.event } : hit.kind === 'flight' ? { flight: hit.flight.id } : {}),
    };
    return this.#stretch === null ? null : litOf(this.#stretch, chosen);
  }

  /** Calls `listener` with the total lane height in px whenever it changes. Returns an unsubscribe function. */
  tellHeight(listener: (height: number) => void): () => void {
    this.#onHeight = listener;
    this.#height = 0;
    return () => {
      this.#onHeight = () => undefined;
    };
  }

  resize(size: Size): void {
    this.#size = size;
    if (this.#outlines.size > OUTLINES_KEPT) this.#outlines.clear();
    invalidate();
  }

  scrollTo(top: number): void {
    this.#scrolled = top;
    invalidate();
  }

  /** Called by d3-zoom. Does not trigger `onMoved`. */
  setView(view: DiagramView): void {
    this.#view = view;
    invalidate();
  }

  follow(on: boolean): void {
    if (this.follows === on) return;
    this.follows = on;
    this.onChange();
    invalidate();
  }

  /** Zooms around the playhead if it is visible, otherwise around the center. */
  zoom(factor: number, now: Micros): void {
    const scene = this.#scene;
    if (scene === null || this.#view === null) return;
    const { gutter, width } = scene.layout;
    const head = gutter + this.#view.x + (now / 1000) * this.#view.scale;
    this.#move(zoomed(scene.layout, this.#view, factor, head > gutter && head < width ? head : (gutter + width) / 2));
  }

  /** Pans by a fraction of the visible width. */
  pan(share: number): void {
    const scene = this.#scene;
    if (scene === null || this.#view === null) return;
    this.follow(false);
    this.#move({ ...this.#view, x: this.#view.x - share * (scene.layout.width - scene.layout.gutter) });
  }

  /** Restores the default view, which spans a few round trips. */
  reset(frame: Frame): void {
    this.#view = null;
    this.follows = true;
    this.#begin(frame);
    this.onChange();
    invalidate();
  }

  /** Scrolls a time into view. */
  reveal(t: Micros): void {
    if (this.#scene === null || this.#view === null) return;
    const view = revealed(this.#scene.layout, this.#view, t);
    if (view === this.#view) return;
    this.follow(false);
    this.#move(view);
  }

  /** Builds the scene for time `t`. Returns null if there is nothing to draw yet. */
  prepare(frame: Frame, t: Micros, looks: Looks, going: Going, colours: Colours): DiagramScene | null {
    const size = this.#size;
    if (size === null || size.width <= 0) return null;
    if (this.#view === null || this.#view.x === 0) this.#begin(frame);
    const loaded = this.#feed.stretch;
    const stretch = this.#memo.present(loaded ?? nothingOf(frame), frame);
    const layout = this.#memo.layout(stretch.nodes.join(' '), stretch.clients.join(' '), size, looks.unfolded);
    this.#look(layout, frame, t, looks, going, loaded !== null && loaded !== this.#stretch ? loaded : null);
    this.#stretch = loaded;
    const view = this.#view!;
    if (layout.height !== this.#height) {
      this.#height = layout.height;
      this.#onHeight(layout.height);
    }
    this.#need(layout, t, looks, going);
    const now = this.fast && loaded !== null ? Math.min(t, loaded.to) : t;
    // Expensive results are recomputed when new data arrives, not on every frame.
    const lit = this.#memo.lit(loaded ?? stretch, looks.chosen);
    const labels = this.#memo.labels(loaded ?? stretch, layout, view.scale, lit);
    this.#scene = {
      stretch,
      layout,
      view,
      lit,
      chosen: looks.chosen,
      labels,
      colours,
      now,
      scrolled: this.#scrolled,
      heartbeats: looks.heartbeats,
    };
    return this.#scene;
  }

  draw(context: Canvas2D, family: string): void {
    if (this.#scene !== null) drawSpaceTime(new CanvasPen(context, family, this.#outlines), this.#scene);
  }

  #begin(frame: Frame): void {
    const scale = this.#view?.scale ?? firstScale(frame.config, this.#size?.width ?? 0);
    this.#view = { scale, x: -(frame.at / 1000) * scale + (this.#size?.width ?? 0) * 0.5 };
    this.onMoved(this.#view);
  }

  #look(layout: DiagramLayout, frame: Frame, t: Micros, looks: Looks, going: Going, fresh: SpaceTime | null): void {
    const before = this.#view!;
    const fast = this.follows && going.playing && passesTooFast(layout, before, going.speed);
    if (fast !== this.fast) {
      this.fast = fast;
      this.onChange();
    }
    let view = before;
    if (fast) view = fresh === null ? view : atItsEnd(layout, view, fresh.to);
    else if (this.follows) view = followed(layout, view, t, going.playing, looks.turning);
    view = withinRun(layout, view, Math.max(frame.at, t, this.#feed.stretch?.to ?? 0));
    if (view !== before) this.#move(view);
  }

  #need(layout: DiagramLayout, t: Micros, looks: Looks, going: Going): void {
    const { from, to } = spanOf(layout, this.#view!);
    // When playback outruns drawing, request the range that has just passed.
    const shift = this.fast ? t - from - (to - from) * 0.9 : 0;
    this.#feed.need({
      key: going.key,
      from: from + shift,
      to: to + shift,
      about: t,
      tip: going.tip,
      heartbeats: looks.heartbeats,
      fast: this.fast,
    });
  }

  #move(view: DiagramView): void {
    this.#view = view;
    this.onMoved(view);
    invalidate();
  }
}

// Takes the IDs as strings, so that memoization holds across frames with the same nodes.
const layoutOf = (nodes: string, clients: string, size: Size, unfolded: boolean): DiagramLayout =>
  layoutDiagram({ nodes: numbers(nodes), clients: numbers(clients) }, { ...size, unfolded });

const numbers = (text: string): readonly number[] => (text === '' ? [] : text.split(' ').map(Number));

const labelsOf = (s: SpaceTime, layout: DiagramLayout, scale: number, lit: Lit): readonly PlacedLabel[] =>
  placeLabels(s, layout, scale, lit.flights);

/** Empty lanes, shown until the first data arrives. */
const nothingOf = (frame: Frame): SpaceTime => ({
  from: frame.at,
  to: frame.at,
  first: frame.event,
  end: frame.event,
  nodes: frame.nodes.map((n) => n.id),
  clients: [...new Set(frame.clients.map((c) => c.id))],
  flights: [],
  events: [],
  stretches: [],
  syncs: [],
  operations: [],
  leftOut: { earlier: false, later: false },
  heartbeats: false,
});

/** Memoizes the most recent call, comparing arguments by identity. */
function memo<A extends readonly unknown[], R>(make: (...from: A) => R): (...from: A) => R {
  let last: { readonly from: A; readonly made: R } | null = null;
  return (...from) => {
    if (last === null || from.some((x, i) => x !== last!.from[i])) last = { from, made: make(...from) };
    return last.made;
  };
}
