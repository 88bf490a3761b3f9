import { expect, it } from 'vitest';
import { describeProperty, LOG_FUNCTIONS, RULE_PROPERTIES, RULE_PROPERTY_IDS } from './properties.ts';

it('describes the properties of Paxos for one value without the words of a log', () => {
  for (const id of RULE_PROPERTY_IDS.filter((each) => !LOG_FUNCTIONS.includes(RULE_PROPERTIES[each].functionName)))
    expect(describeProperty(id, true)).not.toMatch(/lead|elect|slot|client|heartbeat|no-op/);
  expect(describeProperty('proposes-highest-vote', false)).toContain('the leader');
});
