// Draws every step of a failover at each screen size, and checks that the picture can be read.
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { nodeName, perNotation, withNotation, type Notation } from '../../../base/index.ts';
import { formatBallot } from '../../../consensus/index.ts';
import { openSteppedScenario } from '../../steps/testing.ts';
import { makeLogCell, spellOutCell } from '../labels.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { coversNodeOrClients, distanceToBox, overlapArea } from './cluster-layout.ts';
import { listTexts, openFailover, scenesOfSteps, SCREENS, type DrawnText } from './cluster-testing.ts';
import { drawBoard } from './draw-board.ts';
import { listLabels } from './message-tokens.ts';
import type { Step, StepMessage } from './step.ts';

/** The second has the longest words, and the longest names that still appear in a ballot. */
const NOTATIONS: readonly Notation[] = [{}, { words: 'proposal', names: 'Srv1' }];
const MIN_TEXT_PIXELS = 9;

/** Returns the ballots, slots and values of the step's headline. */
function factsOfStep({ claims: [claim] }: Step): string[] {
  const entries = 'entries' in claim! ? claim.entries : 'entry' in claim! ? [claim] : [];
  return [
    ...('ballot' in claim! && claim.ballot ? [formatBallot(claim.ballot)] : []),
    ...('slot' in claim! && claim.slot ? [String(claim.slot)] : []),
    ...entries.flatMap(({ entry }) => (entry ? spellOutCell(makeLogCell('voted', entry, null)) : [])),
  ];
}

function factsOfMessage({ name, ballot, detail }: StepMessage): string[] {
  const carried = detail !== null && 'listed' in detail ? detail.listed.slice(0, 1) : [];
  return [
    name,
    ...(ballot === null ? [] : [ballot.text]),
    ...(detail !== null && 'slot' in detail ? [String(detail.slot)] : []),
    ...(detail?.kind === 'command' ? [detail.value] : []),
    ...carried.flatMap(({ slot, value }) => [String(slot), value]),
  ];
}

const hasFact = (texts: readonly DrawnText[], fact: string): boolean => texts.some(({ text }) => text.split(/[\s:,()–]/).includes(fact));

function findProblems(scene: BoardScene, area: BoardArea): string[] {
  const { shapes, cluster } = drawBoard({ ...scene, repairs: { canRestart: true, canHeal: true } }, 'both', area);
  const { layout, tokens } = cluster!;
  const texts = listTexts(cluster!.shapes);
  const labels = listLabels(tokens);
  const problems: string[] = [];
  const boardTexts = listTexts(shapes);
  for (const fact of factsOfStep(scene.step!)) if (!hasFact(boardTexts, fact)) problems.push(`${fact} is missing`);
  const notes = texts.filter((text) => labels.every(({ box }) => distanceToBox(text, box) > 0));
  for (const { id, role, ballot } of scene.frame.nodes)
    if (role !== 'follower' && !hasFact(notes, ballot!.text) && !notes.some(({ text }) => text.endsWith(`term ${ballot!.round}`)))
      problems.push(`the ballot of n${id} is missing`);
  const subjects = tokens.filter(({ isSubject }) => isSubject);
  const isComplete = subjects.some(({ message, label }) => {
    const inside = texts.filter((text) => label !== null && distanceToBox(text, label.box) === 0 && text.w <= label.box.w);
    return factsOfMessage(message).every((fact) => hasFact(inside, fact));
  });
  const hasMessages = scene.step!.messages?.some(({ from, to, fate }) => from !== to && fate !== 'late') === true;
  if (hasMessages && !isComplete) problems.push('no message of the step has a complete label');
  for (const { lines, box } of labels) {
    if (labels.some((other) => other.box !== box && overlapArea(other.box, box) > 0)) problems.push(`${lines[0]} covers a label`);
    if (coversNodeOrClients(layout, box)) problems.push(`${lines[0]} covers a node or the clients`);
    if (tokens.some((token) => token.mark === 'arrow' && overlapArea(token.box, box) > 0)) problems.push(`${lines[0]} covers an arrowhead`);
    for (const note of notes) if (note.text.length > 1 && overlapArea(box, note) > 0) problems.push(`${lines[0]} covers ${note.text}`);
  }
  const words = texts.filter(({ text }) => text.length > 1);
  for (const drawn of words) {
    const { text, size, x, y, w } = drawn;
    if (text.includes('…') || x < w / 2 - 1 || x + w / 2 > layout.width + 1 || y < 0 || y > layout.height) problems.push(`${text} is cut`);
    if (size < (area.minFontSize ?? MIN_TEXT_PIXELS)) problems.push(`${text} is too small`);
    if (words.some((other) => other !== drawn && overlapArea(other, drawn) > 0)) problems.push(`${text} overlaps other text`);
    for (const [id, node] of layout.nodes)
      if (text !== nodeName(id) && distanceToBox(node, drawn) < layout.radius) problems.push(`${text} covers n${id}`);
  }
  return problems.map((problem) => `${scene.step!.kind} at ${scene.frame.event}: ${problem}`);
}

const FAILOVERS = (['multi-paxos', 'raft'] as const).flatMap((protocol) => [9, 7, 5, 3].map((nodes) => ({ protocol, nodes })));

// CI draws the most crowded cluster and a Raft cluster, both on the narrowest screen. The latter is also drawn with the largest text.
eachByTier(
  describe,
  { quick: 1, slow: ({ protocol, nodes }) => protocol === 'raft' && nodes === 5 },
  FAILOVERS,
)('a failover in $protocol with $nodes nodes', ({ protocol, nodes }) => {
  const listScenes = perNotation(() => scenesOfSteps(openFailover(protocol, nodes)));

  const isMostCrowded = protocol === 'multi-paxos' && nodes === 9;
  const isPhone = (screen: string): boolean => screen === '390×664';
  eachByTier(
    it,
    isMostCrowded ? { quick: isPhone, slow: isPhone } : { slow: (screen) => isPhone(screen) || screen.endsWith('projector') },
    Object.keys(SCREENS),
  )('is readable on %s', (screen) => {
    const kinds = listScenes().map(({ step }) => step!.kind);
    expect(kinds).toEqual(expect.arrayContaining(['elected', 'checkpoint-installed', ...(protocol === 'raft' ? [] : ['fill'])]));
    const problems = NOTATIONS.flatMap((notation) =>
      withNotation(notation, () => listScenes().flatMap((scene) => findProblems(scene, SCREENS[screen]!))),
    );
    expect(problems).toEqual([]);
  });
});

eachByTier(
  it,
  { slow: 1 },
  [3, 5, 7, 9],
)('keeps a partition of %i nodes readable', (nodes) => {
  const run = openSteppedScenario(
    `cluster ${nodes} clients=0 pre-vote=no\ntimeout n1\nrun 100ms\nisolate n1\ntimeout n2\nrun until leader n2\ncommand x=1 to n2\nrun 50ms`,
  );
  const scenes = scenesOfSteps(run).filter(({ frame }) => frame.sides !== undefined);
  for (const [screen, area] of Object.entries(SCREENS)) {
    expect(
      scenes.flatMap((scene) => findProblems(scene, area)),
      screen,
    ).toEqual([]);
    const { shapes, layout } = drawBoard(scenes[0]!, 'both', area).cluster!;
    const texts = listTexts(shapes).map(({ text }) => text);
    expect(texts.join(' '), screen).toContain(layout.isCompact ? `${nodes - 1} of ${nodes} nodes` : 'enough for writes');
  }
});

eachByTier(
  it,
  { quick: 1, slow: 'all' },
  [3, 5, 7, 9],
)('shows the promise of each of %i nodes if there is no log', (nodes) => {
  const scene = scenesOfSteps(openFailover('multi-paxos', nodes)).find(({ step }) => step!.kind === 'answered')!;
  for (const area of [...Object.values(SCREENS), { width: 360, height: 220, fontSize: 7.3, minFontSize: 8 }]) {
    const texts = listTexts(drawBoard(scene, 'cluster', area).shapes);
    expect(
      texts.filter(({ text }) => /^(promised |leader.* )?1\.n1$/.test(text)),
      `width ${area.width}`,
    ).toHaveLength(nodes);
  }
});
