import { describe, expect, it } from 'vitest';
import { executeScenario } from './execute-scenario.ts';
import { parseScenario } from './parse-scenario.ts';
import { writeScenarioText } from './scenario-json.ts';

/** Runs the lines, and returns the event descriptions and the reason why the scenario ended early. */
function run(...lines: readonly string[]): { readonly text: string; readonly stuck: string | null } {
  const parsed = parseScenario([...lines, 'show events'].join('\n'));
  if (!parsed.ok) throw new Error(parsed.error);
  const printed: string[] = [];
  const { stuck } = executeScenario(parsed.value, undefined, (line) => printed.push(line));
  return { text: printed.join('\n'), stuck };
}

describe.each(['multi-paxos', 'raft'])('election-timer in %s', (protocol) => {
  const withLeader = (options = ''): string => `cluster 3 exact protocol=${protocol} ${options}\ntimeout n1\nrun 100ms`;

  it('runs a pre-vote, which a working leader survives', () => {
    const { text, stuck } = run(withLeader(), 'election-timer n3', 'run 100ms', 'expect leader n1');
    expect(stuck).toBeNull();
    expect(text).toMatch(/n3’s election timer is fired manually.* starts a pre-vote/);
  });

  it('survives the JSON form', () => {
    const parsed = parseScenario(`${withLeader()}\nelection-timer n3`);
    const text = parsed.ok ? writeScenarioText(parsed.value) : parsed;
    expect(text).toEqual({ ok: true, value: expect.stringMatching(/\nelection-timer n3\n$/) as unknown });
  });

  it('differs from timeout, which forces the election', () => {
    expect(run(withLeader(), 'timeout n3', 'run 100ms', 'expect leader n3').stuck).toBeNull();
  });

  it('elects the node if there is no leader', () => {
    expect(run(`cluster 3 exact protocol=${protocol}`, 'election-timer n2', 'run 100ms', 'expect leader n2').stuck).toBeNull();
  });

  it('starts the election at once without pre-vote', () => {
    expect(run(withLeader('pre-vote=no'), 'election-timer n3', 'expect candidate n3').stuck).toBeNull();
  });

  it('replaces the scheduled timeout', () => {
    const { text } = run(`cluster 1 exact protocol=${protocol}`, 'election-timer n1', 'run 1s');
    expect(text.match(/starts an election/g)).toHaveLength(1);
  });

  it('is refused with a reason if the timer is not running', () => {
    expect(run(withLeader(), 'election-timer n1').stuck).toMatch(/n1’s election timer is not running: it is already the leader/);
    expect(run(withLeader(), 'crash n2', 'election-timer n2').stuck).toMatch(/n2 is crashed/);
  });
});

describe('a node that starts no election gives the reason', () => {
  it.each([
    ['witnesses=1', 'election-timer n3', 'it is a witness'],
    ['witnesses=1', 'timeout n3', 'it is a witness'],
    ['election=lazy', 'election-timer n3', 'in lazy mode, only a client request starts an election'],
    ['election=ble', 'election-timer n3', 'only a probe round starts an election'],
    ['protocol=raft', 'add-node\ntimeout n4', 'it is not a member'],
    ['protocol=raft lease=150ms', 'timeout n1\nrun 100ms\ntimeout n3', 'a lease that it may have granted has not expired'],
  ])('%s: %s', (options, lines, reason) => {
    expect(run(`cluster 3 exact ${options}`, lines).text).toContain(reason);
  });
});
