import { describe, expect, it } from 'vitest';
import { deserializeSimState, serializeSimState } from '../../history/snapshot.ts';
import { PROTOCOL_NAMES } from '../../sim/protocol/protocol-registry.ts';
import { openSteppedScenario } from '../../steps/testing.ts';
import { sceneAtEnd } from '../../view/board/cluster-testing.ts';
import { describeClusterDiagram } from '../../view/describe-cluster.ts';
import type { AnswerViewModel } from '../../view/frame.ts';

const scenarioOf = (options: string, script: string): string =>
  `cluster 3 exact clients=0 ${options}\ntimeout n1\nrun until leader n1\nrun 100ms\n${script}`;

const lastAnswerOf = (options: string, script: string): AnswerViewModel => sceneAtEnd(scenarioOf(options, script)).frame.answers.at(-1)!;

const listSegments = ({ segments }: AnswerViewModel): string | undefined =>
  segments?.map(({ kind, micros }) => `${kind} ${Math.round(micros / 1000)}`).join(', ');

const WRITE = 'command x=1 to n1\nrun until acknowledged 1';

describe.each(PROTOCOL_NAMES)('the time of a command in %s', (protocol) => {
  const options = `protocol=${protocol}`;

  it.each([1, 30])('is four messages and an fsync of %i ms', (millis) => {
    expect(listSegments(lastAnswerOf(options, `set sync=${millis}ms\n${WRITE}`))).toBe(
      `network 10, network 10, fsync ${millis}, network 10, network 10`,
    );
  });

  it('counts the time behind another command as waiting', () => {
    const answer = lastAnswerOf(`${options} window=1`, 'command x=1 to n1\ncommand y=2 to n1\nrun until acknowledged 2');
    expect(listSegments(answer)).toBe('network 10, waiting 21, network 10, fsync 1, network 10, network 10');
  });

  it('counts a lost request as waiting, until the retry', () => {
    const answer = lastAnswerOf(`${options} client-timeout=2s`, `crash n1\n${WRITE}`);
    expect(listSegments(answer)).toMatch(/^waiting 2000, (network 10, )+fsync 1, network 10, network 10$/);
    expect(answer.retries).toBe(1);
  });

  it('counts the pause of a node as waiting', () => {
    const answer = lastAnswerOf(options, 'pause n1\ncommand x=1 to n1\nrun 40ms\nresume n1\nrun until acknowledged 1');
    expect(listSegments(answer)).toMatch(/^network 10, waiting 30, network 10, /);
  });
});

it('has two round trips and two fsyncs in Basic Paxos', () => {
  const { frame } = sceneAtEnd(`cluster 3 exact clients=0 election=basic\n${WRITE}`);
  const round = 'network 10, fsync 1, network 10';
  expect(listSegments(frame.answers[0]!)).toContain(`${round}, ${round}, network 10`);
});

it('is the same if the run continues from a stored state', () => {
  const { source, start } = openSteppedScenario(scenarioOf('', `crash n1\n${WRITE}`));
  const end = source.momentAt(start).clone();
  const [command] = end.world.sessions[0]!.answers;
  const restored = deserializeSimState(serializeSimState(source.momentAt(start - 4)));
  while (restored.event < start) restored.step(source.journal);
  expect(restored.commandTimes.segmentsOf(command!)).toContainEqual({ kind: 'fsync', micros: 1000 });
  expect(restored.commandTimes.segmentsOf(command!)).toEqual(end.commandTimes.segmentsOf(command!));
});

it('is described for screen readers', () => {
  expect(describeClusterDiagram(sceneAtEnd(scenarioOf('', WRITE)).frame)).toContain(
    'Your command x=1: done, after 41 ms. It spent 40 ms on the network and 1 ms in fsync.',
  );
});

it.each([
  ['an older value', `${WRITE}\nrun 100ms\npartition n1 n2 | n3\ncommand x=2 to n1\nrun 60ms`, true],
  ['a deleted value', `${WRITE}\nrun 100ms\npartition n1 n2 | n3\ncommand del x to n1\nrun 60ms`, true],
  ['no value after a write', `partition n1 n2 | n3\n${WRITE}`, true],
  ['the current value', `${WRITE}\nrun 100ms`, false],
  ['the value before a concurrent write', `${WRITE}\nrun 100ms\ncommand x=2 to n1\nrun 1ms`, false],
])('knows later whether a read of %s was stale', (_, script, isStale) => {
  expect(lastAnswerOf('', `${script}\ncommand x? stale to n3\nrun 500ms`)).toMatchObject({ kind: 'read', isStale });
});
