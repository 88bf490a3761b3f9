import { ArrowRightToLine, HeartPulse, ImageDown, Maximize2, Users, ZoomIn, ZoomOut } from 'lucide-react';
import { useUiState } from '../../state/ui-state.ts';
import { ToolButton } from '../ToolButton.tsx';
import { resetDiagramView, exportDiagram, zoomDiagram, DIAGRAM_ZOOM_STEP } from './diagram-actions.ts';
import type { DiagramController } from './diagram-controller.ts';

export function DiagramToolbar({ diagram }: { readonly diagram: DiagramController }) {
  const { heartbeats, clients } = useUiState((c) => c.diagram);
  const set = (change: Partial<{ heartbeats: boolean; clients: boolean }>): void => {
    useUiState.setState((c) => {
      c.diagram = { ...c.diagram, ...change };
    });
  };
  return (
    <>
      <ToolButton
        icon={HeartPulse}
        label="Heartbeats"
        tooltip={heartbeats ? 'Heartbeats are drawn. Press to leave them out.' : 'Draw heartbeats as well'}
        pressed={heartbeats}
        onClick={() => set({ heartbeats: !heartbeats })}
      />
      <ToolButton
        icon={Users}
        label="A lane for each client"
        tooltip={clients ? 'Each client has a lane. Press to fold them into one.' : 'A lane for each client'}
        pressed={clients}
        onClick={() => set({ clients: !clients })}
      />
      <ToolButton
        icon={ZoomOut}
        className="for-mouse"
        label="A longer stretch"
        tooltip="Show a longer stretch of time (the wheel does the same)"
        onClick={() => zoomDiagram(diagram, 1 / DIAGRAM_ZOOM_STEP)}
      />
      <ToolButton icon={ZoomIn} className="for-mouse" label="A shorter stretch" onClick={() => zoomDiagram(diagram, DIAGRAM_ZOOM_STEP)} />
      <ToolButton
        icon={Maximize2}
        className="for-mouse"
        label="A few round trips"
        tooltip="As at first: a few round trips around the moment shown"
        onClick={() => resetDiagramView(diagram)}
      />
      <ToolButton
        icon={ArrowRightToLine}
        label="Follow the moment shown"
        tooltip={
          diagram.follows ? 'The diagram goes along with the moment shown. Press to keep it where it is.' : 'Follow the moment shown'
        }
        pressed={diagram.follows}
        onClick={() => diagram.follow(!diagram.follows)}
      />
      <ToolButton
        icon={ImageDown}
        className="for-mouse"
        label="Export the diagram"
        tooltip="Export the diagram as it stands, as SVG or PNG"
        onClick={() => exportDiagram(diagram)}
      />
    </>
  );
}
