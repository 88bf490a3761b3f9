// Persists the sizes of a panel group, separately for each combination of open panels.
import { useMemo } from 'react';
import type { Layout, LayoutChangedMeta } from 'react-resizable-panels';
import { useUiState } from '../../ui/state/ui-state.ts';

export interface PanelGroupLayout {
  /** React key that remounts the group when its set of panels changes. */
  readonly key: string;
  readonly defaultLayout: Layout | undefined;
  readonly onLayoutChanged: (layout: Layout, meta: LayoutChangedMeta) => void;
}

export function usePanelLayout(group: string, panels: readonly string[]): PanelGroupLayout {
  const name = `${group}:${panels.join('+')}`;
  return useMemo(() => {
    const stored = useUiState.getState().layout[name];
    return {
      key: name,
      defaultLayout: stored === undefined ? undefined : { ...stored },
      onLayoutChanged: (layout, meta) => {
        if (!meta.isUserInteraction) return;
        useUiState.setState((c) => {
          c.layout[name] = { ...(meta.requestedLayout ?? layout) };
        });
      },
    };
  }, [name]);
}
