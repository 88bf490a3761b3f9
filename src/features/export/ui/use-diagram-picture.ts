// Fetches and draws the space-time diagram for export.
import { useEffect, useMemo, useState } from 'react';
import type { Micros } from '../../../base/units.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { engine } from '../../../ui/state/engine.ts';
import { useExporting, type ExportAsk } from '../state/exporting.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { diagramPicture } from '../../../core/view/picture/diagram-picture.ts';
import type { SvgFile } from '../../../core/view/picture/to-svg.ts';
import { firstSpan } from '../../../core/view/space-time/layout.ts';
import type { SpaceTime } from '../../../core/view/space-time/model.ts';

interface Wanted {
  readonly ask: ExportAsk;
  readonly frame: Frame;
  readonly t: Micros;
  readonly theme: 'light' | 'dark';
  readonly title: string;
}

/** Returns null unless the diagram format is selected and its data has loaded. */
export function useDiagramPicture({ ask, frame, t, theme, title }: Wanted): SvgFile | null {
  const wanted = ask.format === 'diagram';
  const { heartbeats, clients: unfolded } = useChoices((c) => c.diagram);
  const [{ from, to }] = useState(() => ask.span ?? firstSpan(frame.config, t));
  // The requested time range applies only to this dialog, so clear it on close.
  useEffect(() => () => useExporting.setState((s) => ({ ask: { ...s.ask, span: null } })), []);
  const [stretch, setStretch] = useState<SpaceTime | null>(null);
  useEffect(() => {
    if (!wanted) return undefined;
    let stale = false;
    const load = async (): Promise<void> => {
      const want = { from: Math.max(0, Math.floor(from)), to: Math.max(0, Math.ceil(to)), about: Math.round(t), heartbeats };
      // Retry on null, which means that a request from the page's diagram superseded this one.
      for (let found = null; found === null && !stale;) {
        found = await engine.request('space-time', want);
        if (found !== null && !stale) setStretch(found);
      }
    };
    load().catch(() => undefined); // The engine reports the error in its own notice.
    return () => {
      stale = true;
    };
  }, [wanted, from, to, t, heartbeats]);
  return useMemo(
    () => (!wanted || stretch === null ? null : diagramPicture(frame, stretch, { title, theme, from, to, t, heartbeats, unfolded })),
    [wanted, stretch, frame, title, theme, from, to, t, heartbeats, unfolded],
  );
}
