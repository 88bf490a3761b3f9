// The place of the drawer that opens from a menu.
import { useState } from 'react';
import { useUiState } from '../../state/ui-state.ts';
import { secondStageComponent } from '../load-second-stage.ts';

const DrawerFrame = secondStageComponent((stage) => stage.DrawerFrame);

export function Drawer({ sheet = false }: { readonly sheet?: boolean }) {
  const name = useUiState((c) => c.drawer);
  const [restored, setRestored] = useState(name);
  if (restored !== null && restored !== name) setRestored(null);
  return name !== null && <DrawerFrame name={name} isSheet={sheet} isRestored={restored === name} />;
}
