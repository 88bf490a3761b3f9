// Says which part of a lecture is open, and lists all parts to jump to.
import { ChevronDown } from 'lucide-react';
import { Button } from '../../kit/Button.tsx';
import { Menu, type MenuItem } from '../../kit/Menu.tsx';
import { useOpenPart } from '../../state/lecture/open-lecture.ts';
import { formatPartNumber, showPart } from '../../state/lecture/show-part.ts';
import './part-menu.css';

export function PartMenu() {
  const part = useOpenPart();
  if (part === null || part.lecture.parts.length < 2) return null;
  const { title, parts } = part.lecture;
  const items = parts.map((each, index): MenuItem => ({
    label: `${index + 1}. ${each.title}`,
    checked: index === part.index,
    run: () => showPart(index),
  }));
  return (
    <Menu items={[{ heading: title }, ...items]}>
      <Button className="part-menu" variant="quiet" size="sm" aria-label={formatPartNumber(part)}>
        <span className="part-menu-long">{formatPartNumber(part)}</span>
        <span className="part-menu-short">{`${part.index + 1}/${parts.length}`}</span>
        <ChevronDown className="kit-icon" aria-hidden />
      </Button>
    </Menu>
  );
}
