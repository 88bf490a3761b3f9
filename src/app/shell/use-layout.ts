// Persists the sizes of a panel group, separately for each combination of open panels.
import { useMemo } from 'react';
import type { Layout, LayoutChangedMeta } from 'react-resizable-panels';
import { useChoices } from '../../ui/state/choices.ts';

export interface GroupLayout {
  /** React key that remounts the group when its set of panels changes. */
  readonly key: string;
  readonly defaultLayout: Layout | undefined;
  readonly onLayoutChanged: (layout: Layout, meta: LayoutChangedMeta) => void;
}

export function useLayout(group: string, panels: readonly string[]): GroupLayout {
  const name = `${group}:${panels.join('+')}`;
  return useMemo(() => {
    const kept = useChoices.getState().layout[name];
    return {
      key: name,
      defaultLayout: kept === undefined ? undefined : { ...kept },
      onLayoutChanged: (layout, meta) => {
        if (!meta.isUserInteraction) return;
        useChoices.setState((c) => {
          c.layout[name] = { ...(meta.requestedLayout ?? layout) };
        });
      },
    };
  }, [name]);
}
