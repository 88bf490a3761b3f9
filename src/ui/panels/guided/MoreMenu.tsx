// The menu of the actions that do not fit the action bar.
import { Button } from '../../kit/Button.tsx';
import { Menu, type MenuItem } from '../../kit/Menu.tsx';

export function MoreMenu({ items }: { readonly items: readonly MenuItem[] }) {
  if (items.length === 0) return null;
  return (
    <Menu items={items} align="end">
      <Button aria-label="More actions">More</Button>
    </Menu>
  );
}
