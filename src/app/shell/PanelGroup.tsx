// A group of resizable panels. Its sizes are persisted separately for each combination of open panels.
import { useMemo, type ReactNode } from 'react';
import { Group, type Layout, type LayoutChangedMeta } from 'react-resizable-panels';
import { useUiState } from '../../ui/state/ui-state.ts';

interface PanelGroupProps {
  readonly name: string;
  /** The ID of each open panel, or false for a closed panel. The group remounts when this list changes. */
  readonly panels: readonly (string | false)[];
  readonly orientation: 'horizontal' | 'vertical';
  readonly children: ReactNode;
}

export function PanelGroup({ name, panels, ...rest }: PanelGroupProps) {
  const key = `${name}:${panels.filter(Boolean).join('+')}`;
  const sizes = useMemo(() => {
    const stored = useUiState.getState().layout[key];
    const onLayoutChanged = (layout: Layout, meta: LayoutChangedMeta): void => {
      if (meta.isUserInteraction) useUiState.setState((c) => ({ layout: { ...c.layout, [key]: { ...(meta.requestedLayout ?? layout) } } }));
    };
    return { defaultLayout: stored === undefined ? undefined : { ...stored }, onLayoutChanged };
  }, [key]);
  return <Group key={key} {...sizes} {...rest} className="workspace-group" />;
}
