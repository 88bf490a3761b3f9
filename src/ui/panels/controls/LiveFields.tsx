// A section of fields that apply to the running world immediately.
import type { ReactNode } from 'react';
import type { FieldName } from '../../../core/sim/config.ts';
import { Section } from '../../kit/Panel.tsx';
import { LiveField } from './FieldControl.tsx';

export const AT_ONCE = 'changes act at once';

export function LiveFields({
  title,
  fields,
  children,
}: {
  readonly title: string;
  readonly fields: readonly FieldName[];
  readonly children?: ReactNode;
}) {
  return (
    <Section title={title} note={AT_ONCE}>
      {fields.map((name) => (
        <LiveField key={name} name={name} />
      ))}
      {children}
    </Section>
  );
}
