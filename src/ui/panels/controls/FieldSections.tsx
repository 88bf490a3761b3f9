// Collapsible sections of config fields, each with a one-line summary of its non-default values. Fields that cannot change mid-run edit the
// draft config of the next world.
import { useState, type ReactNode } from 'react';
import { ChevronRight } from 'lucide-react';
import { DEFAULT_CONFIG, type WorldConfig, type ConfigFieldName } from '../../../core/sim/config.ts';
import { REGIONS_SECTION } from '../../../core/sim/region-fields.ts';
import { useRunState } from '../../state/run-state.ts';
import { capitalize } from '../../../base/format.ts';
import { setDraftField, useWorldDraft } from './world-draft.ts';
import { FieldControl, LiveField } from './FieldControl.tsx';
import { formatFieldValue, sectionsInGroup, type FieldGroup } from './field-values.ts';
import { APPLIES_IMMEDIATELY_NOTE } from './LiveFields.tsx';
import { type ProtocolName, protocolTextsOf, protocolUsesSetting } from '../../../protocols/catalog.ts';

export const NEEDS_NEW_WORLD_NOTE = 'changes begin a new world';

/** Renders the group's titled sections, except regions, which have their own editor. */
export function FieldSections({ group, live }: { readonly group: FieldGroup; readonly live: boolean }) {
  return sectionsInGroup(group, live)
    .filter(({ part }) => part !== '' && part !== REGIONS_SECTION)
    .map(({ part, fields }) => (
      <CollapsibleSection key={part} title={part} note={live ? APPLIES_IMMEDIATELY_NOTE : NEEDS_NEW_WORLD_NOTE} fields={fields}>
        {fields.map((name) => (live ? <LiveField key={name} name={name} /> : <DraftField key={name} name={name} />))}
      </CollapsibleSection>
    ));
}

interface CollapsibleSectionProps {
  readonly title: string;
  readonly note: string;
  readonly fields: readonly ConfigFieldName[];
  readonly children: ReactNode;
}

function CollapsibleSection({ title, note, fields, children }: CollapsibleSectionProps) {
  const config = useRunState((s) => s.frame?.config) ?? DEFAULT_CONFIG;
  const [open, setOpen] = useState(false);
  if (!fields.some((name) => protocolUsesSetting(config, name))) return null;
  return (
    <details className="controls-fold" open={open} onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>
        <ChevronRight className="kit-icon" aria-hidden />
        <h3>{fields.includes('checkpointEvery') ? capitalize(protocolTextsOf(config).checkpoints) : title}</h3>
        <span className="controls-fold-note">{open ? note : summarizeChangedFields(config, fields)}</span>
      </summary>
      {open && <div className="controls-fold-body">{children}</div>}
    </details>
  );
}

/** Summarizes which of the fields differ from their defaults. */
export function summarizeChangedFields(config: WorldConfig, fields: readonly ConfigFieldName[]): string {
  const unknown = useRunState.getState().frame?.unknownSettings;
  const changed = fields.filter((name) => unknown?.includes(name) !== true && config[name] !== DEFAULT_CONFIG[name]);
  if (changed.length === 0) return 'by default';
  return changed.length === 1 ? formatFieldValue(changed[0]!, config[changed[0]!]) : `${changed.length} changed`;
}

/** A config field whose changes take effect only when a new simulation starts. */
export function DraftField({ name }: { readonly name: ConfigFieldName }) {
  const running = useRunState((s) => s.frame?.config[name]) ?? DEFAULT_CONFIG[name];
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  const drafted = useWorldDraft((d) => d.fields[name]);
  const protocol = useWorldDraft((d) => d.fields.protocol) as ProtocolName | undefined;
  const value = drafted ?? running;
  return (
    <FieldControl
      name={name}
      value={value}
      protocol={protocol}
      disabled={readOnly}
      note={value === running ? undefined : 'not begun yet'}
      onCommit={(v) => setDraftField(name, v)}
    />
  );
}
