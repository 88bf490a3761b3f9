// Animates in-flight messages by creating, moving and removing elements in an SVG group that React does not manage. Each message keeps one
// element; its position and opacity depend only on the frame and virtual time. Labels are placed last, so that they avoid each other.
import { FLIGHT_SIZE, groundOf, hangingRects, textUnit, TRANSFER_SIZE } from '../../../core/view/flights.ts';
import { flightWords } from '../../../core/view/stage-text.ts';
import type { FlightFrame, Frame } from '../../../core/view/frame.ts';
import { pointOn, svgPath, type Path } from '../../../core/view/ground.ts';
import { progressOf, threePlaces, visibilityOf } from '../../../core/view/motion.ts';
import { ballotColour, shapeOutline } from '../../../core/view/palette.ts';
import { placeLabels, type Label } from '../../../core/view/label-places.ts';
import { boxOf } from '../../../core/view/places.ts';
import { pathOf } from '../../../core/view/ways.ts';
import type { Scene } from './scene.ts';

const SVG = 'http://www.w3.org/2000/svg';
/** Radius of a message's hit area, in units of the small font size. */
const HIT = 1.25;

type Unsaid = Pick<Label, 'x' | 'y' | 'unit'>;

interface Item {
  readonly of: FlightFrame;
  readonly root: SVGGElement;
  readonly way: SVGPathElement;
  readonly body: SVGGElement;
  readonly sign: SVGPathElement;
  /** Transfer progress indicator of a checkpoint message. Null for other messages. */
  readonly over: SVGRectElement | null;
  readonly ring: SVGCircleElement;
  readonly hit: SVGCircleElement;
  readonly label: SVGTextElement;
  path: Path | null;
  version: number;
  /** Cache key of the current attributes, so that they are written only on change. */
  looks: string;
  /** Opacity of the message and its label. Lost messages fade out. */
  visibility: string;
  labelAt: string;
}

export class FlightsPainter {
  #items = new Map<number, Item>();
  #layer: SVGGElement | null = null;
  /** Label layer, above all messages and paths so that nothing crosses the text. */
  #labels: SVGGElement | null = null;

  paint(frame: Frame, t: number, scene: Scene): void {
    if (scene.flights === null || scene.ways === null || scene.layout === null) return;
    if (this.#layer !== scene.flights) this.#reset(scene.flights, scene.ways);
    const flights = scene.flows ? [] : frame.flights;
    const labels: Label[] = [];
    const unsaid: Unsaid[] = [];
    let pointed: Label | null = null;
    const seen = new Set<number>();
    for (const f of flights) {
      const item = this.#itemOf(f) ?? this.#make(f, scene.flights, scene.ways);
      seen.add(f.id);
      const label = this.#place(f, item, t, scene, labels, unsaid);
      if (f.id === scene.pointedFlight) pointed = label;
    }
    for (const item of this.#items.values()) if (!seen.has(item.of.id)) this.#remove(item);
    for (const { key, x, y, shown } of placeLabels(labels, scene.layout, hangingRects(frame, scene.layout), unsaid, pointed))
      this.#label(this.#items.get(key)!, x, y, shown);
  }

  // Other runs and branches reuse the same IDs for different messages.
  #itemOf(f: FlightFrame): Item | undefined {
    const item = this.#items.get(f.id);
    if (item === undefined || sameMessage(item.of, f)) return item;
    this.#remove(item);
    return undefined;
  }

  #remove({ of, root, way, label }: Item): void {
    for (const part of [root, way, label]) part.remove();
    this.#items.delete(of.id);
  }

  #reset(layer: SVGGElement, ways: SVGGElement): void {
    this.#layer = layer;
    this.#items.clear();
    layer.replaceChildren();
    ways.replaceChildren();
    this.#labels = make('g', 'stage-flight-labels', layer);
    // Each message already has an accessible name.
    this.#labels.setAttribute('aria-hidden', 'true');
  }

  #make(f: FlightFrame, layer: SVGGElement, ways: SVGGElement): Item {
    const root = make('g', 'stage-flight', layer);
    layer.insertBefore(root, this.#labels);
    const way = make('path', 'stage-flight-way', ways);
    const colour = ballotColour(f.ballot);
    for (const part of [root, way]) {
      part.setAttribute('data-kind', f.answer ? 'answer' : 'question');
      part.setAttribute('data-shape', f.shape);
      part.style.setProperty('--flight', colour);
    }
    root.setAttribute('role', 'button');
    root.setAttribute('data-flight', String(f.id));
    const body = make('g', 'stage-flight-body', root);
    const hit = make('circle', 'stage-flight-hit', body);
    const ring = make('circle', 'stage-flight-ring', body);
    const sign = make('path', 'stage-flight-sign', body);
    const over = f.type === 'InstallCheckpoint' ? make('rect', 'stage-flight-over', body) : null;
    const label = make('text', 'stage-flight-label', this.#labels!);
    label.style.setProperty('--flight', colour);
    label.textContent = f.label;
    label.setAttribute('opacity', '0');
    const item: Item = {
      of: f,
      root,
      way,
      body,
      sign,
      over,
      ring,
      hit,
      label,
      path: null,
      version: -1,
      looks: '',
      visibility: '1',
      labelAt: '',
    };
    this.#items.set(f.id, item);
    return item;
  }

  /** Positions a message and returns its label, or null if it has no path. Heartbeats show their label only while hovered. */
  #place(f: FlightFrame, item: Item, t: number, scene: Scene, labels: Label[], unsaid: Unsaid[]): Label | null {
    const layout = scene.layout!;
    if (item.version !== scene.version) this.#trace(f, item, scene);
    if (item.path === null) {
      item.root.setAttribute('display', 'none');
      item.way.setAttribute('display', 'none');
      this.#label(item, 0, 0, false);
      return null;
    }
    this.#look(f, item, scene);
    const p = progressOf(f, t);
    const at = pointOn(item.path, scene.still ? threePlaces(p) : p);
    item.body.setAttribute('transform', `translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})`);
    if (item.over !== null) fillUp(item.over, textUnit(layout), p);
    item.visibility = scene.unforeseen ? '1' : visibilityOf(f, t).toFixed(2);
    item.root.setAttribute('opacity', item.visibility);
    item.way.setAttribute('opacity', item.visibility);
    const label = { key: f.id, text: f.label, x: at.x, y: at.y, unit: textUnit(layout) };
    if (f.shape !== 'heartbeat') labels.push(label);
    else {
      this.#label(item, 0, 0, false);
      unsaid.push(label);
    }
    return label;
  }

  // Computes the path and everything else that depends only on the layout.
  #trace(f: FlightFrame, item: Item, scene: Scene): void {
    const layout = scene.layout!;
    const from = boxOf(layout, scene.clientIndex, f.from);
    const to = boxOf(layout, scene.clientIndex, f.to);
    item.version = scene.version;
    item.path = from === undefined || to === undefined ? null : pathOf(f, from, to, groundOf(layout));
    if (item.path === null) return;
    const unit = textUnit(layout);
    item.root.removeAttribute('display');
    item.way.removeAttribute('display');
    item.way.setAttribute('d', svgPath(item.path));
    item.sign.setAttribute('d', shapeOutline(f.shape, unit * (item.over === null ? FLIGHT_SIZE : TRANSFER_SIZE)));
    item.ring.setAttribute('r', String(unit * (item.over === null ? 1.15 : 1.9)));
    item.hit.setAttribute('r', String(unit * HIT));
    item.label.style.fontSize = `${unit}px`;
  }

  #look(f: FlightFrame, item: Item, scene: Scene): void {
    const selected = scene.selectedFlight === f.id;
    const lit = scene.litCommand !== '' && scene.litCommand === f.command;
    const pointed = scene.pointedFlight === f.id;
    const looks = `${selected} ${lit} ${pointed} ${f.arrivesAt} ${f.waits}`;
    if (looks === item.looks) return;
    item.looks = looks;
    for (const part of [item.root, item.way, item.label]) {
      part.toggleAttribute('data-selected', selected);
      part.toggleAttribute('data-lit', lit);
      part.toggleAttribute('data-pointed', pointed);
    }
    item.root.toggleAttribute('data-waits', f.waits !== undefined);
    item.root.setAttribute('aria-pressed', String(selected));
    item.root.setAttribute('aria-label', flightWords(f));
    item.root.setAttribute('tabindex', selected ? '0' : '-1');
  }

  #label(item: Item, x: number, y: number, shown: boolean): void {
    const at = shown ? `translate(${x.toFixed(1)} ${y.toFixed(1)})` : '';
    if (`${at}${item.visibility}` === item.labelAt) return;
    item.labelAt = `${at}${item.visibility}`;
    item.label.setAttribute('opacity', shown ? item.visibility : '0');
    if (shown) item.label.setAttribute('transform', at);
  }
}

const sameMessage = (a: FlightFrame, b: FlightFrame): boolean =>
  a === b || (a.sentAt === b.sentAt && a.from === b.from && a.to === b.to && a.type === b.type && a.label === b.label);

/** Fills a square to the transferred fraction. */
function fillUp(over: SVGRectElement, unit: number, share: number): void {
  const half = unit * TRANSFER_SIZE * 0.9;
  over.setAttribute('x', String(-half));
  over.setAttribute('y', (half - 2 * half * share).toFixed(1));
  over.setAttribute('width', String(2 * half));
  over.setAttribute('height', (2 * half * share).toFixed(1));
}

function make<K extends keyof SVGElementTagNameMap>(tag: K, className: string, parent: SVGElement): SVGElementTagNameMap[K] {
  const element = document.createElementNS(SVG, tag) as SVGElementTagNameMap[K];
  element.setAttribute('class', className);
  parent.append(element);
  return element;
}
