// Navigation rail with one button per group of drawers: on the left, or at the bottom on phones.
import { toggleDrawer, useUiState } from '../../ui/state/ui-state.ts';
import { Tooltip } from '../../ui/kit/Tooltip.tsx';
import { firstDrawerInGroup, listNavigationItems } from './drawer-groups.ts';
import './rail.css';

export function NavigationRail({ phone = false }: { readonly phone?: boolean }) {
  const openDrawer = useUiState((c) => c.drawer);
  return (
    <nav className={phone ? 'rail rail-foot' : 'rail'} aria-label="Drawers" data-part="rail">
      {listNavigationItems(phone).map(({ drawer, label, icon: Icon, tooltip, keys, startsGroup }) => {
        const isOpen = openDrawer !== null && firstDrawerInGroup(openDrawer, phone) === drawer;
        return (
          <Tooltip key={drawer} text={tooltip} keys={keys} side="right">
            <button
              type="button"
              className="rail-button"
              data-first={startsGroup}
              aria-expanded={isOpen}
              aria-controls="drawer"
              aria-label={label}
              onClick={() => toggleDrawer(isOpen ? openDrawer : drawer)}
            >
              <Icon className="rail-icon" aria-hidden />
              <span className="rail-label">{label}</span>
            </button>
          </Tooltip>
        );
      })}
    </nav>
  );
}
