// The form of a field's entry in the tables of fields, and short ways to write one.
export interface NumberField {
  readonly type: 'number';
  readonly unit: 'µs' | '%' | 'ppm' | '';
  readonly min: number;
  readonly max: number;
  readonly initial: number;
}
interface ChoiceField {
  readonly type: 'choice';
  readonly choices: readonly string[];
  readonly initial: string;
}
interface FlagField {
  readonly type: 'flag';
  readonly initial: boolean;
}
/** Characters of a text field, at most. */
export const MAX_FIELD_TEXT = 4_000;
/** One word, without spaces. */
interface TextField {
  readonly type: 'text';
  readonly initial: string;
  /** Whether a text other than `initial` may stand in it. */
  readonly fits: (text: string) => boolean;
  /** What may stand in it, for a refusal. */
  readonly expected: string;
}
export type FieldSpec = (NumberField | ChoiceField | FlagField | TextField) & {
  /** Its name in scenarios: `sync=3ms`. */
  readonly option?: string;
  readonly label: string;
  /** One sentence: what it does. */
  readonly does: string;
  /** Whether it takes effect in the running world. Otherwise it needs a new one. */
  readonly live: boolean;
  readonly group: 'cluster' | 'network' | 'disks' | 'clients';
  /** The only protocol that reads it; absent: every protocol does. */
  readonly only?: 'multi-paxos';
  /** What 0 stands for, where it is not a quantity. */
  readonly zero?: string;
  /** The first version of trace files that has it, and its value in older runs if that is not `initial`. */
  readonly added?: { readonly version: number; readonly before?: number | string | boolean };
  /** A heading inside the group; none: the group's first fields. */
  readonly part?: string;
};

/** What a configuration has in the field. */
export type ValueOf<Spec> = Spec extends { readonly type: 'flag' }
  ? boolean
  : Spec extends { readonly type: 'choice'; readonly choices: readonly (infer Choice)[] }
    ? Choice
    : Spec extends { readonly type: 'text' }
      ? string
      : number;

const number =
  (unit: NumberField['unit']) =>
  (min: number, max: number, initial: number): NumberField => ({ type: 'number', unit, min, max, initial });

export const micros = number('µs');
export const count = number('');
export const ppm = (initial: number): NumberField => number('ppm')(0, 900_000, initial);
export const percent = (max: number, initial: number): NumberField => number('%')(0, max, initial);
