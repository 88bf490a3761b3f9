// Connects the space-time diagram to the engine, the UI state and the canvas.
import { useEffect, useState, type RefObject } from 'react';
import { createStore, useStore, type StoreApi } from 'zustand';
import { drawSpaceTimeDiagram } from '../../../core/view/space-time/draw.ts';
import { paintShapes } from '../../../runtime/paint-shapes.ts';
import { useUiState, type UiState, type SelectedItem } from '../../state/ui-state.ts';
import { engine } from '../../state/engine/engine-client.ts';
import { requestRepaint, onPaint } from '../../state/engine/frame-source.ts';
import { currentBranchKey, useRunState } from '../../state/engine/run-state.ts';
import { themeColorsFromTokens, type ThemeColors } from '../../../core/view/drawing/colors.ts';
import { DiagramController, memoizeLast, type DiagramPlayback, type DiagramOptions } from './diagram-controller.ts';
import { DiagramDataLoader } from './diagram-loader.ts';

export interface UseDiagramResult {
  readonly diagram: DiagramController;
  readonly feed: DiagramDataLoader;
}

function createDiagram(): UseDiagramResult & { readonly changeCount: StoreApi<number> } {
  const changeCount = createStore(() => 0);
  const changed = (): void => changeCount.setState((count) => count + 1);
  const feed = new DiagramDataLoader({
    fetchRange: (want) => engine.request('space-time', want),
    now: () => performance.now(),
    schedule: (again, millis) => setTimeout(again, millis),
    onChange: () => {
      requestRepaint();
      changed();
    },
  });
  const diagram = new DiagramController(feed, useUiState.getState().diagramScale);
  diagram.onChange = changed;
  return { feed, diagram, changeCount };
}

/** Creates the diagram's controller and loader, and re-renders when state shown in text or buttons changes. */
export function useDiagram(): UseDiagramResult {
  const [handles] = useState(createDiagram);
  useStore(handles.changeCount);
  return handles;
}

/** Draws the diagram on every animation frame in which something moved or changed. */
export function useDiagramPainter(
  canvas: RefObject<HTMLCanvasElement | null>,
  box: RefObject<HTMLDivElement | null>,
  diagram: DiagramController,
  reducedMotion: boolean,
): void {
  useEffect(() => {
    // The second argument is only a cache key: the colors are read again when the theme or the order of the node colors changes.
    const colorsOf = memoizeLast((holder: Element, _theme: string) => readThemeColors(holder));
    const optionsOf = memoizeLast(toOptions);
    const stop = onPaint((frame, t) => {
      const [element, holder] = [canvas.current, box.current];
      const context = element?.getContext('2d') ?? null;
      if (element === null || holder === null || context === null) return;
      const root = document.documentElement;
      const theme = `${root.dataset['theme']} ${root.dataset['presenter'] ?? 'no'} ${matchMedia('(forced-colors: active)').matches}`;
      const ui = useUiState.getState();
      const options = optionsOf(ui.selection, ui.hoverCommand, ui.diagram, reducedMotion);
      const scene = diagram.prepare(
        frame,
        t,
        options,
        currentPlayback(),
        colorsOf(holder, `${theme} ${document.body.style.getPropertyValue('--n1')}`),
      );
      if (scene === null) return;
      // The box's only child is as tall as all lanes, so that the box scrolls.
      (holder.firstElementChild as HTMLElement).style.height = `${scene.layout.height}px`;
      element.dataset['event'] = String(frame.event);
      const ratio = window.devicePixelRatio;
      context.setTransform(ratio, 0, 0, ratio, 0, 0);
      context.clearRect(0, 0, element.width, element.height);
      context.translate(0, -scene.scrollTopPx);
      paintShapes(context, drawSpaceTimeDiagram(scene));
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

const toOptions = (
  selection: SelectedItem | null,
  command: string,
  diagram: UiState['diagram'],
  reducedMotion: boolean,
): DiagramOptions => ({
  chosen: {
    event: selection?.kind === 'event' ? selection.event : null,
    flight: selection?.kind === 'flight' ? selection.flight : null,
    slot: selection?.kind === 'slot' ? selection.slot : null,
    node: selection?.kind === 'node' || selection?.kind === 'slot' ? selection.node : null,
    command,
  },
  heartbeats: diagram.heartbeats,
  unfolded: diagram.clients,
  reducedMotion,
});

function currentPlayback(): DiagramPlayback {
  const { run, frame, playing, speed } = useRunState.getState();
  return { key: currentBranchKey(run), playing, speed, tip: Math.max(run?.tipEvent ?? 0, frame?.event ?? 0) };
}

/** Resolves the CSS color tokens for canvas drawing, reflecting the current theme, contrast and forced colors. */
function readThemeColors(element: Element): ThemeColors {
  const style = getComputedStyle(element);
  return themeColorsFromTokens((variable) => style.getPropertyValue(variable).trim());
}
