import { expect, it } from 'vitest';
import { INPUT_EXAMPLES } from '../sim/input-testing.ts';
import { TokenReader } from '../syntax/token-reader.ts';
import { parseDirective } from './directive.ts';
import { printInputDirective } from './input-lines.ts';

it.each(INPUT_EXAMPLES.filter((input) => !('flight' in input)))('reads the line that it prints for $kind', (input) => {
  expect(parseDirective(new TokenReader(printInputDirective(input)!, 3), 3)).toEqual({ kind: 'input', input });
});
