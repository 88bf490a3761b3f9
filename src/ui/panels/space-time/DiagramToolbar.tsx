// Toolbar of the space-time diagram: filters, zoom, playhead following and export.
import { ArrowRightToLine, HeartPulse, ImageDown, Maximize2, Users, ZoomIn, ZoomOut } from 'lucide-react';
import { useUiState } from '../../state/ui-state.ts';
import { IconButton } from '../../kit/Button.tsx';
import { resetDiagramView, exportDiagram, zoomDiagram, DIAGRAM_ZOOM_STEP } from './diagram-actions.ts';
import type { DiagramController } from './diagram-controller.ts';

interface DiagramToolbarProps {
  readonly diagram: DiagramController;
}

export function DiagramToolbar({ diagram }: DiagramToolbarProps) {
  const { heartbeats, clients } = useUiState((c) => c.diagram);
  const set = (change: Partial<{ heartbeats: boolean; clients: boolean }>): void => {
    useUiState.setState((c) => {
      c.diagram = { ...c.diagram, ...change };
    });
  };
  return (
    <>
      <IconButton
        icon={HeartPulse}
        label="Heartbeats"
        tooltip={heartbeats ? 'Heartbeats are drawn. Press to leave them out.' : 'Draw heartbeats as well'}
        variant="quiet"
        size="sm"
        pressed={heartbeats}
        onClick={() => set({ heartbeats: !heartbeats })}
      />
      <IconButton
        icon={Users}
        label="A lane for each client"
        tooltip={clients ? 'Each client has a lane. Press to fold them into one.' : 'A lane for each client'}
        variant="quiet"
        size="sm"
        pressed={clients}
        onClick={() => set({ clients: !clients })}
      />
      <IconButton
        icon={ZoomOut}
        className="for-mouse"
        variant="quiet"
        size="sm"
        label="A longer stretch"
        tooltip="Show a longer stretch of time (the wheel does the same)"
        onClick={() => zoomDiagram(diagram, 1 / DIAGRAM_ZOOM_STEP)}
      />
      <IconButton
        icon={ZoomIn}
        className="for-mouse"
        variant="quiet"
        size="sm"
        label="A shorter stretch"
        onClick={() => zoomDiagram(diagram, DIAGRAM_ZOOM_STEP)}
      />
      <IconButton
        icon={Maximize2}
        className="for-mouse"
        variant="quiet"
        size="sm"
        label="A few round trips"
        tooltip="As at first: a few round trips around the moment shown"
        onClick={() => resetDiagramView(diagram)}
      />
      <IconButton
        icon={ArrowRightToLine}
        label="Follow the moment shown"
        tooltip={
          diagram.follows ? 'The diagram goes along with the moment shown. Press to keep it where it is.' : 'Follow the moment shown'
        }
        variant="quiet"
        size="sm"
        pressed={diagram.follows}
        onClick={() => diagram.follow(!diagram.follows)}
      />
      <IconButton
        icon={ImageDown}
        className="for-mouse"
        variant="quiet"
        size="sm"
        label="Export the diagram"
        tooltip="Export the diagram as it stands, as SVG or PNG"
        onClick={() => exportDiagram(diagram)}
      />
    </>
  );
}
