import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { declaredEngineVersion, insertEngineDirective, removeEngineDirective } from './engine-line.ts';
import { looksLikeScenario } from '../syntax/detect-format.ts';
import { readScenario, writeScenarioJson } from './scenario-json.ts';

const JSON_SCENARIO = '{"format":"synod-scenario","version":1,"steps":[]}';

describe('the engine line', () => {
  it.each(['cluster 3\nrun 1ms', '# Why.\r\ntitle A\r\n\r\ncluster 3', 'title A', JSON_SCENARIO])(
    'is added to and removed from %j',
    (text) => {
      const named = insertEngineDirective(text, 3);
      expect([declaredEngineVersion(text), declaredEngineVersion(named), looksLikeScenario(named)]).toEqual([null, 3, true]);
      expect(insertEngineDirective(named, 4)).toBe(named);
      expect(readScenario(named)).toMatchObject({ value: { engine: 3 } });
      expect(readScenario(removeEngineDirective(named))).toMatchObject({ value: { engine: null } });
    },
  );

  it('keeps line numbers when it is removed', () =>
    expect(readScenario(removeEngineDirective('engine 3\ncluster 3\nfly'))).toMatchObject({ error: expect.stringMatching(/^Line 3:/) }));

  it('survives conversion to JSON', () => {
    const read = readScenario('engine 3\ncluster 3');
    expect(read.ok && JSON.parse(writeScenarioJson(read.value))).toMatchObject({ engine: 3 });
  });

  it('in an embedded scenario does not apply to the challenge', () => {
    expect(declaredEngineVersion('goal leader\nfrom below\nengine 3\ncluster 3')).toBeNull();
    expect(declaredEngineVersion('engine 4\ngoal leader\nfrom below\nengine 3\ncluster 3')).toBe(4);
  });

  it.each(['engine', 'engine four', 'engine 0', 'engine 3.5', 'engine 3 4', 'engine 3\nengine 4'])('is rejected in %j', (text) =>
    expect(readScenario(text)).toMatchObject({ error: expect.stringMatching(/^Line \d: found/) }),
  );

  it('is read the same way as by the scenario parser', async () => {
    const line = fc.constantFrom('engine 3', ' engine\t4 ', 'engine 04', '# engine 5', 'title engine 6', '----', '', 'run 1ms', '{');
    await fc.assert(
      fc.property(fc.array(line, { maxLength: 6 }), fc.constantFrom('\n', '\r\n'), (lines, lineBreak) => {
        const text = lines.join(lineBreak);
        const [named, read] = [declaredEngineVersion(text), readScenario(text)];
        return !read.ok || (read.value.engine === named && declaredEngineVersion(removeEngineDirective(text)) === null);
      }),
      { numRuns: 1000 },
    );
  });
});
