// Fetches and draws the space-time diagram for export.
import { useEffect, useMemo, useState } from 'react';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { useExportState } from '../state/export-state.ts';
import { drawDiagramImage } from '../../../core/view/drawing/diagram-image.ts';
import type { VectorImage } from '../../../core/view/drawing/to-svg.ts';
import { initialDiagramRange } from '../../../core/view/space-time/layout.ts';
import type { SpaceTimeData } from '../../../core/view/space-time/model.ts';
import type { ExportSettings } from './export-job.ts';

type DiagramImageOptions = Pick<ExportSettings, 'ask' | 'frame' | 't' | 'theme'> & { readonly title: string };

/** Returns null unless the diagram format is selected and its data has loaded. */
export function useDiagramImage({ ask, frame, t, theme, title }: DiagramImageOptions): VectorImage | null {
  const enabled = ask.format === 'diagram';
  const { heartbeats, clients: unfolded } = useUiState((c) => c.diagram);
  const [{ from, to }] = useState(() => ask.span ?? initialDiagramRange(frame.config, t));
  // The requested time range applies only to this dialog, so clear it on close.
  useEffect(() => () => useExportState.setState((s) => ({ options: { ...s.options, span: null } })), []);
  const [spaceTime, setSpaceTime] = useState<SpaceTimeData | null>(null);
  useEffect(() => {
    if (!enabled) return undefined;
    let stale = false;
    const load = async (): Promise<void> => {
      const query = { from: Math.max(0, Math.floor(from)), to: Math.max(0, Math.ceil(to)), about: Math.round(t), heartbeats };
      // Retry on a null reply, which means that the on-screen space-time diagram sent a newer request.
      for (let found = null; found === null && !stale;) {
        found = await engine.request('space-time', query);
        if (found !== null && !stale) setSpaceTime(found);
      }
    };
    load().catch(() => undefined); // Ignored here, because engine errors are already shown in a notification.
    return () => {
      stale = true;
    };
  }, [enabled, from, to, t, heartbeats]);
  return useMemo(
    () => (!enabled || spaceTime === null ? null : drawDiagramImage(frame, spaceTime, { title, theme, from, to, t, heartbeats, unfolded })),
    [enabled, spaceTime, frame, title, theme, from, to, t, heartbeats, unfolded],
  );
}
