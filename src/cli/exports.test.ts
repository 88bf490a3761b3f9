// Tests exports of edge cases: redirected requests, manually dropped messages, promises with votes, and a run stopped by a violation before
// the wrong reply arrives.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { loadAndSetUpScenario } from '../core/scenario/open-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../core/scenario/built-in-scenarios.ts';
import { checkOperationsLinearizable } from '../core/checks/linearizability/check.ts';
import type { ClientOperation } from '../core/checks/linearizability/client-history.ts';
import type { JepsenOperation } from '../core/trace/exports/client-history.ts';
import { replayFlattenedRun, type FlattenedRun } from '../core/trace/exports/replay-events.ts';
import { exportFlattenedRun, type ExportId } from '../core/trace/exports/exports.ts';

function courseOf(scenario: string, more = 0): FlattenedRun {
  const opened = loadAndSetUpScenario(scenario);
  if (!opened.ok) throw new Error(opened.error);
  const { header, journal, startEvent } = opened.value;
  return { header, journal, events: startEvent + more };
}

const linesOf = (course: FlattenedRun, id: ExportId): readonly string[] =>
  [...exportFlattenedRun(course, id)]
    .map((part) => part.text)
    .join('')
    .trimEnd()
    .split('\n');

const WITH_LEADER = `
cluster 3 exact election=lazy
timeout n1
run until leader n1
`;

describe('a request redirected to the leader', () => {
  it('is one span', () => {
    const lines = linesOf(courseOf(`${WITH_LEADER}run 15ms\ncommand x=1 to n2\nrun until acknowledged 1\n`), 'chrome');
    const phases = lines.flatMap((l) => (l.includes('"cat":"request"') ? [/"ph":"(.)"/.exec(l)![1]] : []));
    expect(phases).toEqual(['n', 'b', 'e']);
  });
});

describe('a sequence diagram', () => {
  it('includes manually dropped messages', () => {
    const lines = linesOf(courseOf(`${WITH_LEADER}command x=1 to n1\nrun until open 1\ndrop Accept 1 n1 -> n2\nrun 100ms\n`), 'mermaid');
    expect(lines).toContain('  n1-xn2: Accept 1.n1, slot 1: x=1');
  });

  it.each([
    ['k=a<br>b', 'k=a#60;br>b'],
    ['k=$$x$$', 'k=#36;$x#36;$'],
    ['k=%%{init}%%', 'k=#37;%{init}#37;%'],
    ['style=a:b#', 'style=a#58;b#35;'],
  ])('keeps the value in %s from being read as markup', (command, label) => {
    expect(linesOf(courseOf(`${WITH_LEADER}command ${command} to n1\nrun 50ms\n`), 'mermaid')).toContain(
      `  n1->>n2: Accept 1.n1, slot 1: ${label}`,
    );
  });

  it('shows the votes that a promise reports', () => {
    const voted = 'command v=x to n1\nrun until open 1\ndrop Accept n1 -> n2\nrun until synced 1 on n3\ncrash n1\n';
    const lines = linesOf(courseOf(`${WITH_LEADER}${voted}timeout n2\nrun until leader n2\n`), 'mermaid');
    expect(lines).toContain('  n3->>n2: Promise 2.n2, slot 1: v=x (1.n1)');
  });
});

describe('a leader that receives a follower-lease read', () => {
  it('is described as asking a quorum, not itself', () => {
    const course = courseOf(`${WITH_LEADER}command k? follower-lease to n1\nrun until answer\n`);
    const descriptions = Array.from(replayFlattenedRun(course), (event) => event.getDescription().text).join('\n');
    expect(descriptions).toContain('for your read of k, and asks a quorum to confirm that it is still the leader');
    expect(descriptions).not.toContain('requests a lease');
  });
});

/** Ends the run at its first invariant violation, where a run saved by the app would also end. */
function truncateAtViolation(course: FlattenedRun): FlattenedRun {
  for (const { world, violation } of replayFlattenedRun(course)) if (violation !== null) return { ...course, events: world.events };
  throw new Error('No check has spoken.');
}

/** Converts a Jepsen invocation and its completion to an operation for Synod's linearizability checker. */
const operationOf = (invocation: JepsenOperation, completion: JepsenOperation): ClientOperation => ({
  client: 0,
  session: invocation.process,
  sequence: invocation.index,
  operation: {
    op: invocation.f,
    key: invocation.key,
    value: invocation.value ?? '',
    expect: invocation.expect ?? 0,
  } as ClientOperation['operation'],
  invoked: invocation.index,
  invokedAt: invocation.time,
  answered: completion.type === 'info' ? null : completion.index,
  answeredAt: completion.time,
  result:
    completion.type === 'info'
      ? null
      : { version: completion.version!, ...(completion.value !== null && invocation.f === 'get' && { value: completion.value }) },
  mode: 'log',
});

describe('the history of a run stopped by a violation', () => {
  it('includes the wrong reply that was still in flight', () => {
    const lines = linesOf(
      truncateAtViolation(courseOf(BUILT_IN_SCENARIOS.find((w) => w.id === 'read-asks-nobody')!.text, 500)),
      'history',
    ).map((l) => JSON.parse(l) as JepsenOperation);
    const findViolatingKey = (history: readonly JepsenOperation[]): string | undefined => {
      const operations = history.flatMap((invocation) => {
        const completion = history.find((l) => l.process === invocation.process && l.index > invocation.index);
        return invocation.type === 'invoke' ? [operationOf(invocation, completion!)] : [];
      });
      return checkOperationsLinearizable(operations).window?.key;
    };
    expect(lines.at(-1)).toMatchObject({ type: 'ok', f: 'get', received: false });
    expect(findViolatingKey(lines)).toBe('x');
    expect(findViolatingKey(lines.map((l) => (l.received === false ? { ...l, type: 'info' } : l)))).toBeUndefined();
  });
});

describe('public/synod-porcupine.go', () => {
  it('reads only fields that the history contains', { tags: ['slow'] }, () => {
    const [first, ...more] = linesOf(courseOf('cluster 3 seed=5 clients=3\nrun 3s\n'), 'history');
    const known = new Set([first!, ...more].flatMap((l) => Object.keys(JSON.parse(l) as object)));
    const fields = [...readFileSync('public/synod-porcupine.go', 'utf8').matchAll(/`json:"(\w+)"`/g)].map((m) => m[1]);
    expect(fields.length).toBeGreaterThan(5);
    for (const field of fields) expect(known).toContain(field);
  });
});
