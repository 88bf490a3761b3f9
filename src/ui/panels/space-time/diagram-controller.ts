// View state and rendering of the space-time diagram, outside React. On each paint it updates the view, requests the needed data and draws
// on the canvas. React is notified only of infrequent changes.
import type { Micros } from '../../../base/index.ts';
import { computeHighlight, type DiagramHighlight, type DiagramSelection } from '../../../core/view/space-time/causes.ts';
import { requestRepaint } from '../../state/engine/frame-source.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { ThemeColors } from '../../../core/view/drawing/colors.ts';
import type { DiagramScene } from '../../../core/view/space-time/scene.ts';
import { placeDiagramLabels, type DiagramLabel } from '../../../core/view/space-time/labels.ts';
import {
  clampDiagramScale,
  clampViewportToRun,
  followPlayhead,
  initialDiagramScale,
  isTooFastToAutoScroll,
  layoutDiagram,
  panTimeIntoView,
  panToRangeEnd,
  visibleTimeRange,
  zoomViewport,
  type DiagramLayout,
  type DiagramViewport,
} from '../../../core/view/space-time/layout.ts';
import type { SpaceTimeData } from '../../../core/view/space-time/model.ts';
import { extendDiagramToPlayhead } from '../../../core/view/space-time/extend-to-frame.ts';
import type { DiagramDataLoader } from './diagram-loader.ts';

export interface DiagramSize {
  readonly width: number;
  readonly height: number;
  /** Font size of small text, in px. */
  readonly unit: number;
}

export interface DiagramOptions {
  readonly chosen: DiagramSelection;
  readonly heartbeats: boolean;
  readonly unfolded: boolean;
  /** If true, the diagram scrolls page by page instead of smoothly. */
  readonly reducedMotion: boolean;
}

export interface DiagramPlayback {
  readonly key: string;
  readonly playing: boolean;
  readonly speed: number;
  readonly tip: number;
}

export class DiagramController {
  /** Called when state that React renders may have changed. */
  onChange: () => void = () => undefined;
  #onMoved: (view: DiagramViewport) => void = () => undefined;
  follows = true;
  /** True when playback is too fast to follow, so the diagram shows one loaded range at a time. */
  fast = false;
  #feed: DiagramDataLoader;
  #view: DiagramViewport | null = null;
  #size: DiagramSize | null = null;
  #scrolled = 0;
  #scene: DiagramScene | null = null;
  #data: SpaceTimeData | null = null;
  #memo = {
    layout: memoizeLast(layoutOf),
    labels: memoizeLast(labelsOf),
    highlight: memoizeLast(computeHighlight),
    present: memoizeLast(extendDiagramToPlayhead),
  };

  constructor(feed: DiagramDataLoader, scale: number | null) {
    this.#feed = feed;
    if (scale !== null) this.#view = { scale: clampDiagramScale(scale), x: 0 };
  }

  /** The most recently drawn scene, used for hit testing, keyboard navigation and the text alternative. */
  get scene(): DiagramScene | null {
    return this.#scene;
  }

  get view(): DiagramViewport | null {
    return this.#view;
  }

  resize(size: DiagramSize): void {
    this.#size = size;
    requestRepaint();
  }

  scrollTo(top: number): void {
    this.#scrolled = top;
    requestRepaint();
  }

  /** Calls `listener` now, and whenever anything other than d3-zoom moves the view. Returns a function that removes it. */
  watchView(listener: (view: DiagramViewport) => void): () => void {
    this.#onMoved = listener;
    if (this.#view !== null) listener(this.#view);
    return () => void (this.#onMoved = () => undefined);
  }

  /** Called by d3-zoom. Does not call the listener of `watchView`. */
  setView(view: DiagramViewport): void {
    this.#view = view;
    requestRepaint();
  }

  follow(on: boolean): void {
    if (this.follows === on) return;
    this.follows = on;
    this.onChange();
    requestRepaint();
  }

  /** Zooms around the playhead if it is visible, otherwise around the center. */
  zoom(factor: number, now: Micros): void {
    const scene = this.#scene;
    if (scene === null || this.#view === null) return;
    const { gutterWidth, width } = scene.layout;
    const head = gutterWidth + this.#view.x + (now / 1000) * this.#view.scale;
    this.#move(zoomViewport(scene.layout, this.#view, factor, head > gutterWidth && head < width ? head : (gutterWidth + width) / 2));
  }

  /** Pans by a fraction of the visible width. */
  pan(fraction: number): void {
    const scene = this.#scene;
    if (scene === null || this.#view === null) return;
    this.follow(false);
    this.#move({ ...this.#view, x: this.#view.x - fraction * (scene.layout.width - scene.layout.gutterWidth) });
  }

  /** Restores the default view, which spans a few round trips. */
  reset(frame: Frame): void {
    this.#view = null;
    this.follows = true;
    this.#begin(frame);
    this.onChange();
    requestRepaint();
  }

  /** Scrolls a time into view. */
  reveal(t: Micros): void {
    if (this.#scene === null || this.#view === null) return;
    const view = panTimeIntoView(this.#scene.layout, this.#view, t);
    if (view === this.#view) return;
    this.follow(false);
    this.#move(view);
  }

  /** Builds the data needed to draw the diagram at virtual time `t`. Returns null if there is nothing to draw yet. */
  prepare(frame: Frame, t: Micros, options: DiagramOptions, playback: DiagramPlayback, colors: ThemeColors): DiagramScene | null {
    const size = this.#size;
    if (size === null || size.width <= 0) return null;
    if (this.#view === null || this.#view.x === 0) this.#begin(frame);
    const loaded = this.#feed.loaded;
    const data = this.#memo.present(loaded ?? emptyDiagramData(frame), frame);
    const layout = this.#memo.layout(data.nodes.join(' '), data.clients.join(' '), size, options.unfolded);
    this.#look(layout, frame, t, options, playback, loaded !== null && loaded !== this.#data ? loaded : null);
    this.#data = loaded;
    const view = this.#view!;
    this.#need(layout, t, options, playback);
    const now = this.fast && loaded !== null ? Math.min(t, loaded.to) : t;
    const { chosen: selection, heartbeats: showsHeartbeats } = options;
    // Highlights and labels are expensive to compute, so they are memoized instead of recomputed on every animation frame.
    const highlight = this.#memo.highlight(loaded ?? data, selection);
    const labels = this.#memo.labels(loaded ?? data, layout, view.scale, highlight);
    this.#scene = { data, layout, view, highlight, selection, labels, colors, now, scrollTopPx: this.#scrolled, showsHeartbeats };
    return this.#scene;
  }

  #begin(frame: Frame): void {
    const scale = this.#view?.scale ?? initialDiagramScale(frame.config, this.#size?.width ?? 0);
    this.#view = { scale, x: -(frame.at / 1000) * scale + (this.#size?.width ?? 0) * 0.5 };
    this.#onMoved(this.#view);
  }

  #look(
    layout: DiagramLayout,
    frame: Frame,
    t: Micros,
    options: DiagramOptions,
    playback: DiagramPlayback,
    fresh: SpaceTimeData | null,
  ): void {
    const before = this.#view!;
    const fast = this.follows && playback.playing && isTooFastToAutoScroll(layout, before, playback.speed);
    if (fast !== this.fast) {
      this.fast = fast;
      this.onChange();
    }
    let view = before;
    if (fast) view = fresh === null ? view : panToRangeEnd(layout, view, fresh.to);
    else if (this.follows) view = followPlayhead(layout, view, t, playback.playing, options.reducedMotion);
    view = clampViewportToRun(layout, view, Math.max(frame.at, t, this.#feed.loaded?.to ?? 0));
    if (view !== before) this.#move(view);
  }

  #need(layout: DiagramLayout, t: Micros, options: DiagramOptions, playback: DiagramPlayback): void {
    const { from, to } = visibleTimeRange(layout, this.#view!);
    // When playback is too fast to draw continuously, request the time range that ends near the playhead.
    const shift = this.fast ? t - from - (to - from) * 0.9 : 0;
    const { key, tip } = playback;
    this.#feed.need({ key, from: from + shift, to: to + shift, about: t, tip, heartbeats: options.heartbeats, fast: this.fast });
  }

  #move(view: DiagramViewport): void {
    this.#view = view;
    this.#onMoved(view);
    requestRepaint();
  }
}

// Takes the ID lists as strings, so that the memoized layout is reused across view updates with the same nodes.
const layoutOf = (nodes: string, clients: string, size: DiagramSize, unfolded: boolean): DiagramLayout =>
  layoutDiagram({ nodes: numbers(nodes), clients: numbers(clients) }, { ...size, unfolded });

const numbers = (text: string): readonly number[] => (text === '' ? [] : text.split(' ').map(Number));

const labelsOf = (s: SpaceTimeData, layout: DiagramLayout, scale: number, highlight: DiagramHighlight): readonly DiagramLabel[] =>
  placeDiagramLabels(s, layout, scale, highlight.flights);

/** Placeholder with empty diagram lanes, shown until the first data arrives from the engine. */
const emptyDiagramData = (frame: Frame): SpaceTimeData => ({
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
export function memoizeLast<A extends readonly unknown[], R>(make: (...from: A) => R): (...from: A) => R {
  let last: { readonly from: A; readonly result: R } | null = null;
  return (...from) => {
    if (last === null || from.some((x, i) => x !== last!.from[i])) last = { from, result: make(...from) };
    return last.result;
  };
}
