// A verdict depends on what a diagram means: not on how it is spelled, and not on anything that it does not draw.
import { expect, it } from 'vitest';
import { makeRandomStream, pickRandom, randomBetween } from '../../../base/index.ts';
import { seedRangesByTier } from '../../../base/tier-testing.ts';
import { readMessageRows } from '../../tables/model/messages/message-rows.ts';
import { answerDiagram } from './answer-diagram.ts';
import { readAnySequence } from './parse/read-any-sequence.ts';
import {
  makeRandomStyle,
  pickStrayWord,
  plainStyleOf,
  withRandomNote,
  writeDiagram,
  writeRows,
  type DiagramStyle,
} from './testing/diagram-style.ts';
import { findUnsupportedArrow, mayBeChosen, withLostRequests, withoutRequests } from './testing/missing-requests.ts';
import { makeRandomDiagram, type RandomDiagram, type Vote } from './testing/random-diagram.ts';

function judge(diagram: RandomDiagram, style: DiagramStyle, lastLine = '') {
  const { text: drawn, lines } = writeDiagram(diagram, style);
  const text = `${drawn}\n${lastLine}`;
  const read = readAnySequence(text);
  if (!read.ok) throw new Error(`${read.error}\n${text}`);
  const [possible, chosen] = answerDiagram(read.value);
  const { verdict, rule, line, reason, scenario } = possible!.findings[0]!;
  const result = { verdict, rule, arrow: lines.indexOf(line ?? 0), chosen: chosen?.findings.map((finding) => finding.verdict) ?? [] };
  const chosenSlots = chosen?.findings.flatMap((each) => (each.verdict === 'yes' && 'slot' in each.claim ? each.claim.slot : [])) ?? [];
  return { result, chosenSlots, scenario, report: `${text}\n${reason}` };
}

const SEED_RANGES = seedRangesByTier({ quick: 2, slow: 8, soak: 1000 });

for (const { seeds, label, tags } of SEED_RANGES)
  it(`keeps the verdict of a transformed diagram, with ${label}`, { tags }, () => {
    for (const seed of seeds) {
      const random = makeRandomStream(seed, 'diagram');
      const diagram = makeRandomDiagram(random);
      const plain = judge(diagram, plainStyleOf(diagram));
      expect(plain.result.verdict, `seed ${seed}, ${diagram.mistake}\n${plain.report}`).toBe(diagram.mistake === null ? 'yes' : 'no');
      const style = makeRandomStyle(diagram, random);
      const transformed = judge(diagram, style);
      expect(transformed.result, `seed ${seed}\n${transformed.report}`).toEqual(plain.result);
      const noted = judge(diagram, withRandomNote(style, diagram, random));
      expect([plain.result.verdict, 'undecided'], `seed ${seed}\n${noted.report}`).toContain(noted.result.verdict);
    }
  });

/** Mermaid declares the acceptors, so one that loses all its arrows still counts. */
const declaredStyleOf = (diagram: RandomDiagram): DiagramStyle => ({ ...plainStyleOf(diagram), dialect: 'mermaid' });

function writeChosenNote(diagram: RandomDiagram, { slot, value }: Vote): string {
  const place = diagram.slotCount === 0 ? '' : ` in slot ${slot}`;
  return `Note over S1: ${plainStyleOf(diagram).values[value]!} is chosen${place}`;
}

for (const { seeds, label, tags } of SEED_RANGES)
  it(`invents no acceptor and no request, with ${label}`, { tags }, () => {
    for (const seed of seeds) {
      const random = makeRandomStream(seed, 'missing requests');
      const whole = makeRandomDiagram(random);
      const proposal = pickRandom(
        random,
        whole.arrows.flatMap(({ message }) => (message.type === 'Accept' ? message : [])),
      );
      const isAnnounced = pickRandom(random, [false, false, true]);
      const judgeVariant = (diagram: RandomDiagram) => {
        const judged = judge(diagram, declaredStyleOf(diagram), isAnnounced ? writeChosenNote(diagram, proposal) : '');
        const report = `seed ${seed}\n${judged.report}`;
        const isSupported = findUnsupportedArrow(diagram) === undefined && (!isAnnounced || mayBeChosen(diagram, proposal.slot));
        if (judged.result.verdict === 'yes') {
          expect(isSupported, report).toBe(true);
          expect(
            judged.chosenSlots.filter((slot) => !mayBeChosen(diagram, slot)),
            report,
          ).toEqual([]);
          expect(judged.report, report).toMatch(new RegExp(`A majority is \\d of ${diagram.acceptorCount}\\.`));
          if (judged.scenario) expect(judged.scenario, report).toContain(`cluster ${diagram.acceptorCount} `);
        }
        return { ...judged.result, isSupported, report };
      };
      const sparse = withoutRequests(whole, random);
      // The reader refuses a reply from a server that seems to be only a proposer, because no request to it is left.
      if (!readAnySequence(writeDiagram(sparse, declaredStyleOf(sparse)).text).ok) continue;
      const removed = judgeVariant(sparse);
      // Drawing the requests again makes the diagram legal, which only rule L3 does not count as an excuse.
      if (whole.mistake === null && !isAnnounced && removed.rule !== 'L3') expect(removed.verdict, removed.report).not.toBe('no');
      const lost = judgeVariant(withLostRequests(whole, random));
      if (!lost.isSupported) expect(lost.verdict, lost.report).toBe('no');
    }
  });

for (const { seeds, label, tags } of SEED_RANGES)
  it(`makes no value of a long range and no node of a stray line, with ${label}`, { tags }, () => {
    for (const seed of seeds) {
      const random = makeRandomStream(seed, 'leftover words');
      const diagram = makeRandomDiagram(random);
      const style: DiagramStyle = { ...makeRandomStyle(diagram, random), dialect: 'plain', insertion: null };
      const { text, lines } = writeDiagram(diagram, style);
      const route = text.split(':')[0]!;
      const first = randomBetween(random, 1, 9);
      const range = `slots ${first}${pickRandom(random, ['-', '..', ' to '])}${first + pickRandom(random, [20, 24, 999, 1e9])}`;
      const accept = `${route}: Accept(${1 + style.ballotShift}, ${range}${pickRandom(random, ['', ', tea'])})`;
      const refusal = { ok: false, error: expect.stringMatching(`^Line ${lines.length + 1}\\b`) as string };
      expect(readAnySequence(`${text}\n${accept}`), `seed ${seed}\n${text}\n${accept}`).toMatchObject(refusal);
      const word = pickStrayWord(random);
      const [plain, stray] = [text, `${text}\n${word}`].map((each) => readAnySequence(each));
      if (plain!.ok && stray!.ok)
        expect([stray!.value.actors, stray!.value.events], `seed ${seed}\n${text}\n${word}`).toEqual([
          plain!.value.actors,
          plain!.value.events,
        ]);
      const rows = `${writeRows(diagram, style)}\n${word}`;
      const read = readMessageRows(rows);
      if (read.ok) expect(read.value.rows, `seed ${seed}\n${rows}`).toHaveLength(diagram.acceptorCount);
      else expect(read.error, `seed ${seed}\n${rows}`).toMatch(`Line ${diagram.acceptorCount + 1}`);
    }
  });
