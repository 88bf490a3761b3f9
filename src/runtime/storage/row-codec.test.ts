import { describe, expect, it } from 'vitest';
import { sortKeys } from '../../base/index.ts';
import type { DiskRow } from '../../core/sim/types.ts';
import { serializeDiskRow } from './row-codec.ts';

const BALLOT = '"ballot":{"round":2,"node":1}';
const STATE = '"state":{"items":[["x","1",1],["y",null,2]],"sessions":[[101000,3,{"version":1,"value":"1","ok":true}]]}';
const commands = (...operations: readonly string[]): string =>
  `"entry":{"type":"commands","commands":[${operations.map((o) => `{"session":101000,"sequence":1,"operation":{${o}}}`).join()}]}`;

/** Stored runs contain these texts, and compare them with the rows of a replay. */
const STORED_TEXTS = [
  '{"type":"identity","node":1,"incarnation":1}',
  `{"type":"promise",${BALLOT},"commitIndex":0}`,
  `{"type":"vote",${BALLOT},"slot":1,${commands('"op":"put","key":"x","value":"1"', '"op":"get","key":"x"')},"commitIndex":0}`,
  `{"type":"vote",${BALLOT},"slot":9,"entry":{"type":"noop"},"commitIndex":3,"configuration":2}`,
  `{"type":"learned","slot":1,${commands('"op":"delete","key":"x"', '"op":"cas","key":"x","expect":1,"value":"2"')},"commitIndex":0}`,
  `{"type":"checkpoint","checkpoint":{"index":4,${STATE},"digest":7,"configurations":[{"from":1,"slot":0,"members":[1,2]}],"retired":[3],"bytes":9},${BALLOT},"commitIndex":4}`,
  '{"type":"term","term":2,"votedFor":1}',
  '{"type":"append","index":1,"term":2,"entry":{"type":"configuration","members":[1],"after":0,"old":[2]}}',
  `{"type":"snapshot","snapshot":{"index":4,"term":1,"configuration":{"index":0,"members":[1],"old":null},${STATE},"digest":7,"bytes":9},"last":5,"term":2,"votedFor":0}`,
];

describe('a stored disk row', () => {
  it.each(STORED_TEXTS)('has a fixed order of fields: %s', (text) => {
    const record = JSON.parse(JSON.stringify(JSON.parse(text), sortKeys)) as DiskRow['record'];
    expect(serializeDiskRow({ lsn: 1, record })).toBe(text);
  });
});
