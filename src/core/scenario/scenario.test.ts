// Tests the scenario language: parse errors and their messages, options, and the result of opening a scenario.
import { describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG } from '../sim/config/config.ts';
import { CONFIG_FIELD_NAMES, CONFIG_FIELDS } from '../sim/config/fields.ts';
import { runScenarioBlock, ScenarioInterpreter, scenarioToRunHeader } from './interpreter.ts';
import { loadAndSetUpScenario } from './open-scenario.ts';
import { CONFIG_OPTION_NAMES } from './options.ts';
import { parseScenario } from './parse-scenario.ts';
import { runScenario } from './testing.ts';
import { printMicros, readMicros } from '../syntax/token-reader.ts';

const parseErrorOf = (text: string): string => {
  const s = parseScenario(text);
  return s.ok ? '' : s.error;
};

describe('scenario errors', () => {
  it.each([
    ['clutser n1', 'Line 1: found “clutser”; expected a directive, perhaps “cluster”.'],
    ['cluster 3\ncomand x=1', 'Line 2: found “comand”; expected a directive, perhaps “command”.'],
    ['explode n1', 'Line 1: found “explode”; expected a directive: title, about'],
    ['cluster 3 clinets=2', 'Line 1: found “clinets”; expected an option, perhaps “clients”.'],
    ['cluster 3 break=own-valeu', 'Line 1: found “own-valeu”; expected a switch, perhaps “own-value”.'],
    ['cluster', 'Line 1: found nothing; expected a list of nodes, such as n1 n2 n3, or a number of nodes.'],
    ['cluster n1 n3', 'Line 1: found “n3”; expected n2: nodes are numbered from 1, in order.'],
    ['cluster 12', 'Line 1: found “12”; expected a number of nodes, 1 to 9.'],
    ['cluster 3 sync=fast', 'Line 1: found “fast”; expected a time, such as 150us, 3ms or 2s.'],
    ['cluster 3 sync=9s', 'Line 1: found “sync=9s”; expected a value from 1us to 5s.'],
    ['cluster 3 loss=95%', 'Line 1: found “loss=95%”; expected a value from 0% to 90%.'],
    ['cluster 3 election=never', 'Line 1: found “election=never”; expected eager, lazy, basic, ble.'],
    ['cluster 3 colour=red', 'Line 1: found “colour”; expected an option: seed='],
    ['cluster 3 break=everything', 'Line 1: found “everything”; expected a switch: promise-before-sync'],
    ['cluster 3 sync.n4=1ms', 'Line 1: found “sync.n4”; expected a node from n1 to n3.'],
    ['# one\n\ncrash n1\ncluster 3', 'Line 4: found a repeated or late cluster line; expected only one, before the first action.'],
    ['cluster 3\ncrash n4', 'Line 2: found “n4”; expected a node, n1 to n3.'],
    ['cluster 3\nset seed=4', 'Line 2: found “seed=4”; expected an option that can change during a run: timeout'],
    ['cluster 3\nset break=amnesia,no-dedup', 'Line 2: found “break=amnesia,no-dedup”; expected one rule switch on each set line'],
    ['cluster 3\npartition n1 | n1 n2', 'Line 2: found “n1”; expected each node in one group only.'],
    ['cluster 3\npartition n1 |', 'Line 2: found nothing; expected groups of nodes separated by |'],
    ['cluster 3\ncut n1 n2', 'Line 2: found “n2”; expected -> between two nodes.'],
    ['cluster 3\ndelay Accept n1 -> n2', 'Line 2: found nothing; expected by and a time.'],
    ['cluster 3\ncommand 4', 'Line 2: found “4”; expected a command: x=4'],
    ['cluster 3\ncommand x=4 if 2', 'Line 2: found “2”; expected a version, such as v2, or absent.'],
    ['cluster 3\ncommand x=4 0 times', 'Line 2: found “0”; expected a repeat count, up to 1000.'],
    ['cluster 3\ndrop all Accept 9..7', 'Line 2: found “9..7”; expected an ascending range of slots, such as 7..19.'],
    ['cluster 3\ncommand x=4 1000 times\ncommand x=5 1000 times', 'The scenario has 2001 directives; expected at most 2000.'],
    ['cluster 3\nrun', 'Line 2: found nothing; expected a time, such as 3ms.'],
    ['cluster 3\nrun until sunset', 'Line 2: found “sunset”; expected a condition: leader'],
    ['cluster 3\nshow weather', 'Line 2: found “weather”; expected what to show: nodes, log'],
    ['cluster 3\nreconfigure', 'Line 2: found nothing; expected a list of distinct members, such as n1 n2 n4.'],
    ['cluster 3\nreconfigure n1 n2 n1', 'expected a list of distinct members'],
    ['cluster 3\nreconfigure n1 n4', 'Line 2: found “n4”; expected a node, n1 to n3.'],
    ['cluster 3\nreconfigure n1 by magic', 'Line 2: found “magic”; expected alpha-window or stop-the-world.'],
    ['cluster 3\nstall n1', 'Line 2: found nothing; expected a time, such as 3ms.'],
    ['cluster 3\ncommand x=4 quorum', 'Line 2: found “quorum”; expected the end of the line.'],
    ['cluster 3\nexpect configuration {n1 n2', 'Line 2: found nothing; expected members in braces, such as {n1 n2 n4}.'],
    ['cluster 3\nexpect configuration {n1 n2}', 'Line 2: found nothing; expected governs, after the members.'],
    ['cluster 3\nexpect configuration {} governs', 'Line 2: found nothing; expected a list of distinct members'],
    ['cluster 3\nset lease=10ms', 'Line 2: found “lease=10ms”; expected an option that can change during a run'],
    ['cluster 3 battery=maybe', 'Line 1: found “maybe”; expected yes or no for battery.'],
    ['cluster 3\nheal all', 'Line 2: found “all”; expected the end of the line.'],
    ['constructor', 'Line 1: found “constructor”; expected a directive'],
    [`# ${'x'.repeat(200_001)}`, 'The scenario has 200003 characters; expected at most 200000.'],
    ['step\n'.repeat(2_001), 'The scenario has 2001 directives; expected at most 2000.'],
  ])('%#: %s', (text, errorOf) => {
    expect(parseErrorOf(text)).toContain(errorOf);
  });

  it('fails to open a scenario that cannot continue and reports the line', { tags: ['slow'] }, () => {
    const errorOf = (text: string): string => {
      const o = loadAndSetUpScenario(text);
      return o.ok ? '' : o.error;
    };
    expect(errorOf('cluster 3\nrestart n1')).toBe('Line 2: n1 is up; expected it to be crashed.');
    expect(errorOf('cluster 3\ndrop Accept 4')).toBe('Line 2: No message “Accept 4” is under way at 0.000 ms.');
    expect(errorOf('cluster 3\nexpect leader n2')).toBe('Line 2: “leader n2” does not hold at 0.000 ms.');
    const chosen =
      'cluster 3 exact election=lazy\ntimeout n1\nrun until leader n1\ncommand v=x to n1\nrun until chosen 1 in fact\nexpect chosen 1';
    expect(errorOf(`${chosen} v=x`)).toBe('');
    expect(errorOf(chosen)).toMatch(/By the votes on the disks it is chosen; .* “chosen 1 in fact” holds\.$/);
    expect(errorOf(`${chosen} v=y`)).toMatch(/does not hold at [\d.]+ ms\.$/);
    expect(errorOf('cluster 1 exact\nrun until gap 4 within 1s')).toContain('Line 2: “gap 4” did not come within 1s');
    expect(errorOf('cluster 1 exact election=lazy\ndrop next Accept')).toBe(
      'Line 2: No message “Accept” was sent: nothing is scheduled any more after 395.745 ms.',
    );
    expect(errorOf('cluster 3\nrun until applied 100000 on n1')).toContain('within 100,000 events');
  });

  it.each(['run 1000s', 'step 100', 'run until applied 100000 on n1', 'drop next Accept 100000'])(
    'say that “%s” exceeds the event limit',
    (line) => {
      const scenario = parseScenario(`cluster 3\n${line}`);
      if (!scenario.ok) throw new Error(scenario.error);
      const interpreter = new ScenarioInterpreter(scenarioToRunHeader(scenario.value), 'nothing', false, 50);
      expect(runScenarioBlock(interpreter, scenario.value.blocks[0]!)).toMatch(
        /^Line 2: The run exceeds the limit of 50 events, at [\d.]+ ms\.$/,
      );
    },
  );
});

describe('configuration options', () => {
  it('every configuration field has an option name', () => {
    expect(Object.keys(CONFIG_OPTION_NAMES).sort()).toEqual(CONFIG_FIELD_NAMES.filter((f) => f !== 'nodes').sort());
    expect(new Set(Object.values(CONFIG_OPTION_NAMES)).size).toBe(CONFIG_FIELD_NAMES.length - 1);
    expect(Object.values(CONFIG_FIELDS).every((f) => f.label !== '')).toBe(true);
  });

  it('options set the corresponding fields', () => {
    const s = parseScenario(
      'cluster n1 n2 n3 seed=7 election=lazy sync=150us sync.n2=2s loss=2.5% duplicates=300ppm fifo=yes reads=5% clients=0 break=amnesia,no-dedup',
    );
    expect(s.ok && s.value.config).toEqual({
      ...DEFAULT_CONFIG,
      nodes: 3,
      seed: 7,
      election: 'lazy',
      syncMicros: 150,
      nodeSyncMicros: [null, 2_000_000, null],
      lossPpm: 25_000,
      duplicatePpm: 300,
      fifo: true,
      readPercent: 5,
      clients: 0,
      switches: ['amnesia', 'no-dedup'],
    });
  });

  it('every field can be set through its option', () => {
    const s = parseScenario(
      'cluster 3 alpha=9 batch=4 batch-time=3ms checkpoint=7 checkpoint-policy=coordinated checkpoint-mode=idle serialise=2ms checkpoint-wait=90ms lease=80ms follower-lease=20ms drift=5% clock-offset=4ms receive=30us send=20us delay-shape=heavy bandwidth=64 sync-policy=each battery=yes stalls=1% stall-time=50ms load=open rate=30 read-mode=quorum hot=50%',
    );
    expect(s.ok && s.value.config).toMatchObject({
      alpha: 9,
      batchSize: 4,
      batchMicros: 3_000,
      checkpointEvery: 7,
      checkpointPolicy: 'coordinated',
      checkpointMode: 'idle',
      serialiseMicrosPerKib: 2_000,
      checkpointWaitMicros: 90_000,
      leaseMicros: 80_000,
      followerLeaseMicros: 20_000,
      driftPpm: 50_000,
      clockOffsetMicros: 4_000,
      receiveMicros: 30,
      sendMicros: 20,
      delayShape: 'heavy',
      bandwidthKibPerSecond: 64,
      syncPolicy: 'each',
      battery: true,
      stallPpm: 10_000,
      stallMicros: 50_000,
      load: 'open',
      openPerSecond: 30,
      readMode: 'quorum',
      hotPercent: 50,
    });
  });

  it('later lines can refer to an added node', () => {
    expect(parseErrorOf('cluster 3\nadd-node\nreconfigure n1 n2 n4 by stop-the-world\ncrash n4')).toBe('');
    const o = loadAndSetUpScenario('cluster 3\nadd-node\nreconfigure n1 n2 n4');
    expect(o.ok ? '' : o.error).toBe('Line 3: There is no leader, and a membership change needs one.');
    const read = loadAndSetUpScenario('cluster 3\ncommand x? quorum to n2\ncommand x? stale');
    expect(read.ok && read.value.journal.map((j) => j.input)).toEqual([
      { kind: 'command', operation: { op: 'get', key: 'x' }, to: 2, mode: 'quorum' },
      { kind: 'command', operation: { op: 'get', key: 'x' }, mode: 'stale' },
    ]);
  });

  it('durations print as they were parsed', () => {
    for (const t of ['1us', '150us', '3ms', '0ms', '2s', '1500ms']) expect(printMicros(readMicros(t)!)).toBe(t === '1500ms' ? '1500ms' : t);
    for (const t of ['3', 'ms', '-3ms', '1.5us', '1e3ms', '']) expect(readMicros(t)).toBeNull();
  });
});

describe('openScenario', () => {
  it('opens an empty scenario as the default world at its start', () => {
    const o = loadAndSetUpScenario('');
    expect(o.ok && [o.value.header.config, o.value.journal, o.value.startEvent, o.value.startAt]).toEqual([DEFAULT_CONFIG, [], 0, 0]);
  });

  it('returns the metadata and the inputs by event number', () => {
    const o = loadAndSetUpScenario(
      'title T\nabout One.\nabout Two.\ntry A.\ntry B.\ncluster 3 exact\nrun 5ms\ncrash n2\ntimeout n1\nrun 5ms',
    );
    if (!o.ok) throw new Error(o.error);
    const { title, description, suggestions, journal, startEvent, startAt } = o.value;
    expect([title, description, suggestions]).toEqual(['T', 'One. Two.', ['A.', 'B.']]);
    expect(journal).toEqual([
      { event: 0, at: 5000, input: { kind: 'crash', node: 2 } },
      { event: 1, at: 5000, input: { kind: 'campaign', node: 1 } },
    ]);
    expect([startEvent, startAt]).toEqual([4, 10_000]);
  });

  it('stops at a violation and reports it', () => {
    const text = 'cluster 3 exact break=reply-early\ntimeout n1\nrun until leader\ncommand x=1 to n1\nrun 1s';
    const o = loadAndSetUpScenario(text);
    expect(o.ok && o.value.violation?.invariant).toBe('I9');
    const r = runScenario(text);
    expect(r.ok && r.value.events).toBe(o.ok && o.value.startEvent);
  });
});
