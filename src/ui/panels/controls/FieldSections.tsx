// Sections of config fields. A collapsible section has a one-line summary of its non-default values. Fields that cannot change mid-run edit
// the draft config of the next world.
import { useState, type ReactNode } from 'react';
import { ChevronRight } from 'lucide-react';
import { capitalize } from '../../../base/index.ts';
import { DEFAULT_CONFIG, REGION_SETTINGS_HEADING, type ConfigFieldName, type WorldConfig } from '../../../core/sim/index.ts';
import { protocolUsesSetting, termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { Section } from '../../kit/Panel.tsx';
import { useRunState } from '../../state/engine/run-state.ts';
import { FieldControl, LiveConfigField } from './FieldControl.tsx';
import { formatFieldValue, configSectionsInGroup, type ConfigFieldGroup } from './field-values.ts';
import { setDraftField, useConfigDraft } from './world-draft.ts';
import type { ProtocolName } from '../../../core/sim/protocol/protocol-registry.ts';

export const REQUIRES_NEW_RUN_HINT = 'changes start a new run';

/** Renders the group's titled sections, except regions, which have their own editor. */
export function FieldSections({ group, live }: { readonly group: ConfigFieldGroup; readonly live: boolean }) {
  return configSectionsInGroup(group, live)
    .filter(({ part }) => part !== '' && part !== REGION_SETTINGS_HEADING)
    .map(({ part, fields }) => (
      <CollapsibleSection key={part} title={part} note={live ? APPLIES_IMMEDIATELY_HINT : REQUIRES_NEW_RUN_HINT} fields={fields}>
        {fields.map((name) => (live ? <LiveConfigField key={name} name={name} /> : <DraftConfigField key={name} name={name} />))}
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
    <details className="controls-fold" data-settings={fields.join(' ')} open={open} onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>
        <ChevronRight className="kit-icon" aria-hidden />
        <h3>{fields.includes('checkpointEvery') ? capitalize(termsOf(config).checkpoint.plural) : title}</h3>
        <span className="kit-fine-print controls-fold-note">{open ? note : summarizeChangedFields(config, fields)}</span>
      </summary>
      {open && <div className="controls-fold-body">{children}</div>}
    </details>
  );
}

/** Summarizes which of the fields differ from their defaults. */
export function summarizeChangedFields(config: WorldConfig, fields: readonly ConfigFieldName[]): string {
  const changed = fields.filter((name) => config[name] !== DEFAULT_CONFIG[name]);
  if (changed.length === 0) return 'defaults';
  return changed.length === 1 ? formatFieldValue(changed[0]!, config[changed[0]!]) : `${changed.length} changed`;
}

/** A config field whose changes take effect only when a new simulation starts. */
export function DraftConfigField({ name }: { readonly name: ConfigFieldName }) {
  const running = useRunState((s) => s.frame?.config[name]) ?? DEFAULT_CONFIG[name];
  const drafted = useConfigDraft((d) => d.fields[name]);
  const protocol = useConfigDraft((d) => d.fields.protocol) as ProtocolName | undefined;
  const value = drafted ?? running;
  return (
    <FieldControl
      name={name}
      value={value}
      protocol={protocol}
      needs="editing"
      note={value === running ? undefined : 'needs a new run'}
      onCommit={(v) => setDraftField(name, v)}
    />
  );
}

export const APPLIES_IMMEDIATELY_HINT = 'changes apply immediately';

interface LiveFieldsProps {
  readonly title: string;
  readonly fields: readonly ConfigFieldName[];
  readonly children?: ReactNode;
}

export function LiveFields({ title, fields, children }: LiveFieldsProps) {
  return (
    <Section title={title} note={APPLIES_IMMEDIATELY_HINT}>
      {fields.map((name) => (
        <LiveConfigField key={name} name={name} />
      ))}
      {children}
    </Section>
  );
}
