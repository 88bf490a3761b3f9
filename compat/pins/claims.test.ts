// The claims in `show --steps --json` keep their names and fields in each mode. Steps may be worded and divided differently.
import { describe, expect, it } from 'vitest';
import { runCli } from '../../src/cli/testing.ts';
import { CLAIM_MODES, listClaimCommands, toClaimPins, type ClaimPin } from './claims.ts';
import { readRecordLines } from './releases.ts';

const HELP = 'Released claims keep their names and fields (docs/development/releasing.md#changing-steps).';

function listMissing(released: readonly ClaimPin[], current: readonly ClaimPin[]): string[] {
  return released.flatMap(({ claim, fields }) => {
    const found = current.find((pin) => pin.claim === claim);
    return found === undefined ? claim : fields.filter((field) => !found.fields.includes(field)).map((field) => claim + field);
  });
}

it.each(CLAIM_MODES)('the runs of %s make every released claim', { tags: ['slow'] }, async (mode) => {
  const released = readRecordLines<ClaimPin>('claims.jsonl').filter((pin) => pin.mode === mode);
  const outputs: string[] = [];
  for (const args of listClaimCommands(mode)) outputs.push((await runCli(args)).out);
  expect(released).not.toEqual([]);
  expect(listMissing(released, toClaimPins(mode, outputs)), HELP).toEqual([]);
});

describe('the comparison of claims', () => {
  const output = '{"steps":[{"claims":[{"kind":"crash","node":1},{"kind":"idea","name":"quorum"}]}]}';

  it.each([
    ['"node":1', '"node":2,"more":3', []],
    ['},{', '}]},{"claims":[{', []],
    ['crash', 'crashed', ['crash']],
    ['quorum', 'majority', ['idea quorum']],
    ['"node":1', '"node":[1]', ['crash.node: number']],
  ])('after a change from %s to %s misses %j', (from, to, missing) => {
    expect(listMissing(toClaimPins('raft', [output]), toClaimPins('raft', [output.replace(from, to)]))).toEqual(missing);
  });
});
