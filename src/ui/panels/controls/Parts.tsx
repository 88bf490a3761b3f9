// Collapsible sections of config fields, each with a one-line summary of its non-default values. Fields that need a new world edit the
// draft.
import { useState, type ReactNode } from 'react';
import { ChevronRight } from 'lucide-react';
import { DEFAULT_CONFIG, type Config, type FieldName, type ProtocolName } from '../../../core/sim/config.ts';
import { REGIONS_PART } from '../../../core/sim/region-fields.ts';
import { termsOf } from '../../../core/sim/terms.ts';
import { useRunState } from '../../state/run-state.ts';
import { draftField, useDraft } from './draft.ts';
import { FieldControl, LiveField } from './FieldControl.tsx';
import { formatValue, isReadBy, partsOf, type FieldGroup } from './field-values.ts';
import { AT_ONCE } from './LiveFields.tsx';

export const NEW_WORLD = 'changes begin a new world';

/** Renders the group's titled sections, except regions, which have their own editor. */
export function Parts({ group, live }: { readonly group: FieldGroup; readonly live: boolean }) {
  return partsOf(group, live)
    .filter(({ part }) => part !== '' && part !== REGIONS_PART)
    .map(({ part, fields }) => (
      <Fold key={part} title={part} note={live ? AT_ONCE : NEW_WORLD} fields={fields}>
        {fields.map((name) => (live ? <LiveField key={name} name={name} /> : <DraftField key={name} name={name} />))}
      </Fold>
    ));
}

interface FoldProps {
  readonly title: string;
  readonly note: string;
  readonly fields: readonly FieldName[];
  readonly children: ReactNode;
}

function Fold({ title, note, fields, children }: FoldProps) {
  const config = useRunState((s) => s.frame?.config) ?? DEFAULT_CONFIG;
  const [open, setOpen] = useState(false);
  if (!fields.some((name) => isReadBy(name, config.protocol))) return null;
  return (
    <details className="controls-fold" open={open} onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>
        <ChevronRight className="kit-icon" aria-hidden />
        <h3>{termsOf(config)(title)}</h3>
        <span className="controls-fold-note">{open ? note : sayChanged(config, fields)}</span>
      </summary>
      {open && <div className="controls-fold-body">{children}</div>}
    </details>
  );
}

/** Summarizes which of the fields differ from their defaults. */
export function sayChanged(config: Config, fields: readonly FieldName[]): string {
  const unknown = useRunState.getState().frame?.unknownSettings;
  const changed = fields.filter((name) => unknown?.includes(name) !== true && config[name] !== DEFAULT_CONFIG[name]);
  if (changed.length === 0) return 'by default';
  return changed.length === 1 ? formatValue(changed[0]!, config[changed[0]!]) : `${changed.length} changed`;
}

/** A field that edits the draft of the next world. */
export function DraftField({ name }: { readonly name: FieldName }) {
  const running = useRunState((s) => s.frame?.config[name]) ?? DEFAULT_CONFIG[name];
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  const drafted = useDraft((d) => d.fields[name]);
  const protocol = useDraft((d) => d.fields.protocol) as ProtocolName | undefined;
  const value = drafted ?? running;
  return (
    <FieldControl
      name={name}
      value={value}
      protocol={protocol}
      disabled={readOnly}
      note={value === running ? undefined : 'not begun yet'}
      onCommit={(v) => draftField(name, v)}
    />
  );
}
