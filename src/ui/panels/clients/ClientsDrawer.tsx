import { ClientControls } from '../controls/ClientControls.tsx';
import { CommandForm } from './CommandForm.tsx';

export function ClientsDrawer() {
  return (
    <>
      <CommandForm />
      <ClientControls />
    </>
  );
}
