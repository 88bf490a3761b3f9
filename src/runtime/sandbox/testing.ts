// A scenario that calls every function of rule code.
import { REFERENCE_SOURCE } from '../../core/rule-code/reference.ts';
import { withRuleCode } from '../../core/scenario/rule-code.ts';

const FAILOVER = `title My rules
cluster 3 clients=2
timeout n1
run until chosen 3
crash n1
timeout n2
run until leader n2
restart n1
run 100ms
`;

export const scenarioWithCode = (source: string = REFERENCE_SOURCE): string => withRuleCode(FAILOVER, source);
