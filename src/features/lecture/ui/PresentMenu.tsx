// Menu of presentation modes: two screens, one screen, or large text.
import { ALargeSmall, MonitorUp, Presentation } from 'lucide-react';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Menu } from '../../../ui/kit/Menu.tsx';

export function PresentMenu() {
  const presenter = useUiState((c) => c.presenter);
  return (
    <Menu
      align="end"
      items={[
        {
          command: 'lecture',
          sentence: 'Opens a window for the projector. Your notes, the next cue and the time track stay in this one.',
          icon: MonitorUp,
        },
        {
          command: 'lectureOnOneScreen',
          label: 'One screen',
          sentence: 'This window shows what the class sees: the cluster, a sentence, the question. Esc ends it.',
        },
        'line',
        {
          command: 'present',
          sentence: 'The whole page, to be read from the last row.',
          icon: ALargeSmall,
          checked: presenter,
        },
      ]}
    >
      <Button icon={Presentation} pressed={presenter} aria-label="Present">
        <span className="shell-wide">Present</span>
      </Button>
    </Menu>
  );
}
