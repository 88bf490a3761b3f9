// Connects the space-time diagram to the engine, the UI state and the canvas.
import { useEffect, useRef, useState, useSyncExternalStore, type RefObject } from 'react';
import { useUiState, type UiState, type SelectedItem } from '../../state/ui-state.ts';
import { engine } from '../../state/engine-client.ts';
import { requestRepaint, onPaint } from '../../state/frame-source.ts';
import { useRunState } from '../../state/run-state.ts';
import type { ThemeColors } from '../../../core/view/drawing/colors.ts';
import type { DiagramSelection } from '../../../core/view/space-time/causes.ts';
import { readThemeColors } from './theme-colors.ts';
import { DiagramController, type DiagramPlayback, type DiagramOptions } from './diagram-controller.ts';
import { DiagramDataLoader } from './diagram-loader.ts';

export interface DiagramHandles {
  readonly diagram: DiagramController;
  readonly feed: DiagramDataLoader;
}

class ChangeCounter {
  #count = 0;
  #listeners = new Set<() => void>();
  readonly changed = (): void => {
    this.#count++;
    for (const listener of this.#listeners) listener();
  };
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };
  readonly count = (): number => this.#count;
}

function createDiagram(): DiagramHandles & { readonly changes: ChangeCounter } {
  const changes = new ChangeCounter();
  const feed = new DiagramDataLoader({
    fetchRange: (want) => engine.request('space-time', want),
    now: () => performance.now(),
    schedule: (again, millis) => setTimeout(again, millis),
    onChange: () => {
      requestRepaint();
      changes.changed();
    },
  });
  const diagram = new DiagramController(feed, useUiState.getState().diagramScale);
  diagram.onChange = changes.changed;
  return { feed, diagram, changes };
}

/** Creates the diagram's controller and loader, and re-renders when state shown in text or buttons changes. */
export function useDiagram(): DiagramHandles {
  const [handles] = useState(createDiagram);
  const { changes } = handles;
  useSyncExternalStore(changes.subscribe, changes.count);
  return handles;
}

function toDiagramSelection(selection: SelectedItem | null, hoverCommand: string): DiagramSelection {
  return {
    event: selection?.kind === 'event' || selection?.kind === 'recovery' ? selection.event : null,
    flight: selection?.kind === 'flight' ? selection.flight : null,
    slot: selection?.kind === 'slot' ? selection.slot : null,
    node: selection?.kind === 'node' ? selection.node : selection?.kind === 'slot' ? selection.node : null,
    command: hoverCommand,
  };
}

/** Draws the diagram on every animation frame in which something moved or changed. */
export function useDiagramPainter(
  canvas: RefObject<HTMLCanvasElement | null>,
  box: RefObject<HTMLDivElement | null>,
  diagram: DiagramController,
  reducedMotion: boolean,
): void {
  const chosen = useRef<{ readonly of: readonly unknown[]; readonly looks: DiagramOptions } | null>(null);
  useEffect(() => {
    const colorCache: { now: ThemeColors | null; theme: string } = { now: null, theme: '' };
    const currentOptions = (): DiagramOptions => {
      const c = useUiState.getState();
      const of = [c.selection, c.hoverCommand, c.diagram, reducedMotion];
      if (chosen.current === null || of.some((x, i) => x !== chosen.current!.of[i]))
        chosen.current = { of, looks: toOptions(c, reducedMotion) };
      return chosen.current.looks;
    };
    const stop = onPaint((frame, t) => {
      const [element, holder] = [canvas.current, box.current];
      const context = element?.getContext('2d') ?? null;
      if (element === null || holder === null || context === null) return;
      const root = document.documentElement;
      const theme = `${root.dataset['theme']} ${root.dataset['presenter'] ?? 'no'} ${matchMedia('(forced-colors: active)').matches}`;
      if (colorCache.now === null || colorCache.theme !== theme) Object.assign(colorCache, { now: readThemeColors(holder), theme });
      const scene = diagram.prepare(frame, t, currentOptions(), currentPlayback(), colorCache.now!);
      if (scene === null) return;
      element.dataset['event'] = String(frame.event);
      const ratio = window.devicePixelRatio;
      context.setTransform(ratio, 0, 0, ratio, 0, 0);
      context.clearRect(0, 0, element.width, element.height);
      context.translate(0, -scene.scrolled);
      diagram.draw(context, getFont(holder));
    });
    const stopChoices = useUiState.subscribe((now, before) => {
      if (now.selection !== before.selection || now.hoverCommand !== before.hoverCommand || now.diagram !== before.diagram)
        requestRepaint();
    });
    return () => {
      stop();
      stopChoices();
    };
  }, [canvas, box, diagram, reducedMotion]);
}

const toOptions = ({ selection, hoverCommand, diagram }: UiState, reducedMotion: boolean): DiagramOptions => ({
  chosen: toDiagramSelection(selection, hoverCommand),
  heartbeats: diagram.heartbeats,
  unfolded: diagram.clients,
  reducedMotion,
});

function currentPlayback(): DiagramPlayback {
  const { run, frame, playing, speed } = useRunState.getState();
  const branch = run?.branches.find((b) => b.current)?.id ?? 0;
  return { key: `${run?.session ?? ''} ${branch}`, playing, speed, tip: Math.max(run?.tipEvent ?? 0, frame?.event ?? 0) };
}

const getFont = (element: HTMLElement): string => getComputedStyle(element).fontFamily;
