import { describe, expect, it } from 'vitest';
import { executeScenario } from './execute-scenario.ts';
import { parseScenario, type Scenario } from './parse-scenario.ts';
import { writeScenarioText } from './scenario-json.ts';
import { findScenarioWarnings } from './warnings.ts';

function parse(lines: string): Scenario {
  const parsed = parseScenario(lines.replaceAll(/;\s+/g, '\n'));
  if (!parsed.ok) throw new Error(parsed.error);
  return parsed.value;
}

/** Runs semicolon-separated lines, and returns the event descriptions and the reason why the scenario ended early. */
function run(lines: string): { readonly text: string; readonly stuck: string | null } {
  const printed: string[] = [];
  const { stuck } = executeScenario(parse(`${lines}; show events`), undefined, (line) => printed.push(line));
  return { text: printed.join('\n'), stuck };
}

describe.each([
  ['multi-paxos', 'Accepted'],
  ['raft', 'AppendReply'],
])('a standing loss in %s', (protocol, reply) => {
  const start = `cluster 3 exact protocol=${protocol} timeout=1s client-timeout=10s; timeout n1; run 100ms`;
  const write = 'command x=1 to n1; run until acknowledged x=1 within 500ms';

  it.each([`stop dropping ${reply}`, 'heal'])('blocks a write until “%s”', (end) => {
    expect(run(`${start}; drop every ${reply}; ${write}`).stuck).toMatch(/acknowledged x=1/);
    expect(run(`${start}; drop every ${reply}; command x=1 to n1; run 100ms; ${end}; run until acknowledged x=1`).stuck).toBeNull();
  });

  it('affects only its link, and never a node’s message to itself', () => {
    expect(run(`${start}; drop every ${reply} n2 -> n1; ${write}`).stuck).toBeNull();
    expect(run(`${start}; drop every ${reply} n2 -> n1; drop every ${reply} from n3; ${write}`).stuck).not.toBeNull();
    expect(run(`cluster 1 exact protocol=${protocol}; drop every ${reply}; timeout n1; run 100ms; ${write}`).stuck).toBeNull();
  });

  it('of heartbeats causes an election, but lets entries through', () => {
    expect(run(`${start}; drop every Heartbeat; ${write}; run until candidate within 5s`).stuck).toBeNull();
  });

  it('can affect a client', () => {
    expect(run(`${start}; drop every Reply to you; ${write}`).stuck).not.toBeNull();
  });

  it('drops a message that is already in flight, and remains the reason for a message that was sent before it ended', () => {
    const reason = /Request.* is lost, because messages of its type were dropped on this link/;
    expect(run(`${start}; command x=1 to n1; drop every Request; run 20ms`).text).toMatch(reason);
    expect(run(`${start}; drop every Request; command x=1 to n1; heal; run 20ms`).text).toMatch(reason);
  });
});

describe('the lines of a standing loss', () => {
  it('survive the JSON form', () => {
    const lines = 'drop every Accepted from n2 to n1\ndrop every Reply to c1\nstop dropping Heartbeat\n';
    expect(writeScenarioText(parse(lines))).toEqual({ ok: true, value: lines });
  });

  it('name the standing losses if the loss to end is not one of them', () => {
    expect(run('cluster 3; drop every Accept; stop dropping Accept to n2').stuck).toMatch(
      /There is no standing loss of Accept to n2\. Standing losses: Accept\./,
    );
  });

  it.each([
    ['drop every any', /use “cut” or “isolate”/],
    ['drop every Accept 3', /only a message type and a link/],
    ['drop every', /a message type/],
  ])('reject “%s”', (line, error) => {
    expect(() => parse(line)).toThrow(error);
  });

  it('warn of a type that the protocol does not send', () => {
    expect(findScenarioWarnings(parse('cluster 3 protocol=raft; drop every Accepted'))).toEqual([
      'Line 2: “Accepted” can never match: Raft has no Accepted messages.',
    ]);
  });
});
