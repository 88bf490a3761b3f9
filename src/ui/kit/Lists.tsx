// Parts of lists and tables.
import { useId, type HTMLAttributes, type ReactNode } from 'react';

interface TextListProps extends HTMLAttributes<HTMLElement> {
  readonly items: readonly string[];
  readonly as?: 'ul' | 'ol';
}

export const TextList = ({ items, as: List = 'ul', ...rest }: TextListProps) => (
  <List {...rest}>
    {items.map((item, i) => (
      <li key={i}>{item}</li>
    ))}
  </List>
);

/** One entry of a `<dl>`. */
export const Fact = ({ name, value }: { readonly name: ReactNode; readonly value: ReactNode }) => (
  <div>
    <dt>{name}</dt>
    <dd>{value}</dd>
  </div>
);

interface TableHeadProps {
  /** `false` omits a column, and null is an empty corner above the row headers. */
  readonly columns: readonly (string | false | null)[];
}

/** A row of column headers. The explicit roles keep the table's semantics where CSS displays its rows as cards. */
export const TableHead = ({ columns }: TableHeadProps) => (
  <thead role="rowgroup">
    <tr role="row">
      {columns.map((name, i) => {
        if (name === null) return <td key={i} />;
        return (
          name !== false && (
            <th key={i} scope="col" role="columnheader">
              {name}
            </th>
          )
        );
      })}
    </tr>
  </thead>
);

interface ListCardProps {
  readonly title: string;
  /** Replaces the title as the button's name for screen readers. */
  readonly label?: string;
  readonly description: string;
  /** Shown at the end of the title's line. */
  readonly status?: ReactNode;
  /** Shows the card as a plain row, with the description as its tooltip. */
  readonly isCompact?: boolean;
  readonly isCurrent?: boolean;
  /** Called on a click. If undefined, the card shows plain text instead of a button. */
  readonly onOpen: (() => void) | undefined;
  /** Further text and actions, below the button. */
  readonly children?: ReactNode;
}

/** A list item that opens something: a scenario, a lesson, an exercise or a tool. */
export function ListCard({ title, label, description, status, isCompact = false, isCurrent = false, onOpen, children }: ListCardProps) {
  const id = useId();
  const text = (
    <>
      <span className="kit-list-card-title">
        <span>{title}</span>
        <span id={`${id}-status`} className="kit-list-card-status">
          {status}
        </span>
      </span>
      <span id={`${id}-description`} className="kit-sentence" hidden={isCompact || description === ''}>
        {description}
      </span>
    </>
  );
  return (
    // `tabIndex` lets the card receive the focus when its focused button is replaced by plain text.
    <li className="kit-list-card" data-current={isCurrent || undefined} data-compact={isCompact || undefined} tabIndex={-1}>
      {onOpen === undefined ? (
        <div className="kit-list-card-text">{text}</div>
      ) : (
        <button
          type="button"
          className="kit-list-card-button"
          aria-label={label ?? title}
          aria-describedby={`${id}-status ${id}-description`}
          aria-current={isCurrent}
          title={isCompact ? description : undefined}
          onClick={onOpen}
        >
          {text}
        </button>
      )}
      {children}
    </li>
  );
}
