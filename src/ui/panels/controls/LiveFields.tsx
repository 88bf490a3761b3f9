// A section of config fields that apply to the running simulation immediately.
import type { ReactNode } from 'react';
import type { ConfigFieldName } from '../../../core/sim/config.ts';
import { Section } from '../../kit/Panel.tsx';
import { LiveConfigField } from './FieldControl.tsx';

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
