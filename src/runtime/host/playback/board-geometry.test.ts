// Draws the stories and random free play, at each step and during each motion, and checks that every message can be read and selected.
// @module-tag soak
import { expect, it } from 'vitest';
import { makeRandomStream, pickRandom, type RandomStream } from '../../../base/index.ts';
import { propertySeeds } from '../../../base/seed-testing.ts';
import { eachByTier } from '../../../base/tier-testing.ts';
import { findBuiltInScenario } from '../../../core/scenario/built-in-scenarios.ts';
import type { SimulationInput } from '../../../core/sim/types.ts';
import type { BoardScene } from '../../../core/view/board/board-scene.ts';
import { boxesOf, coversNodeOrClients, overlapsAny } from '../../../core/view/board/cluster-layout.ts';
import { listTexts, SCREENS } from '../../../core/view/board/cluster-testing.ts';
import { MAX_TOKENS } from '../../../core/view/board/draw-flows.ts';
import { drawMessages } from '../../../core/view/board/draw-messages.ts';
import { drawBoardView } from '../../../core/view/board/draw-view.ts';
import { listLabels } from '../../../core/view/board/message-tokens.ts';
import { sceneDuringMotion, scheduleMotion } from '../../../core/view/board/motion.ts';
import { listVisibleMessages } from '../../../core/view/board/visible-messages.ts';
import { THEME_COLORS } from '../../../core/view/drawing/colors.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { HostTestPage } from '../testing.ts';

const MAX_STORY_STEPS = 60;
const TOUCHES = 12;

function findProblems(scene: BoardScene, screen: string): string[] {
  const { tokens, layout } = drawBoardView(scene, 'both', SCREENS[screen]!).cluster!;
  const labels = listLabels(tokens);
  const problems: string[] = [];
  for (const [i, { lines, box }] of labels.entries()) {
    if (overlapsAny(box, boxesOf(labels.slice(0, i)))) problems.push(`${lines[0]} covers another label`);
    if (coversNodeOrClients(layout, box)) problems.push(`${lines[0]} covers a node or the clients`);
  }
  for (const { message, box, mark, isSubject } of tokens) {
    if (isSubject && mark === 'dot') problems.push(`${message.name} is a dot`);
    const isStill = scene.timeMicros === scene.frame.at;
    if (isStill && mark === 'arrow' && overlapsAny(box, boxesOf(labels))) problems.push(`a label covers ${message.name}`);
  }
  if (labels.length === 0 && tokens.some(({ mark }) => mark === 'arrow')) problems.push('no arrow has a label');
  if (listTexts(drawMessages(scene, layout, tokens).tokens).some(({ text }) => /^[A-Z]$/.test(text)))
    problems.push('a message is a letter');
  const targets = new Set(tokens.map(({ message }) => message.id));
  for (const item of scene.frame.flightCount > MAX_TOKENS ? [] : listVisibleMessages(scene))
    if (!targets.has(item.message.id)) problems.push(`${item.message.name} has no target`);
  return problems.map((problem) => `${screen}, event ${scene.frame.event}: ${problem}`);
}

/** Returns three scenes of the motion and the scene of the step, or none if there is no next step. */
async function pressNext(page: HostTestPage): Promise<BoardScene[]> {
  const origin = page.frame.frame;
  if (!(await page.request('show-step', { to: 'next' })).moved) return [];
  const { frame, motion } = page.frame;
  const scene = { frame, step: frame.board!.recentStep, timeMicros: frame.at, colors: THEME_COLORS.light };
  if (motion === undefined) return [scene];
  const schedule = scheduleMotion(motion, origin, frame);
  return [...[0.2, 0.5, 0.8].map((share) => sceneDuringMotion(schedule, scene, share * schedule.seconds)), scene];
}

function drawInputs(stream: RandomStream, { nodes, flights, config }: Frame): SimulationInput[] {
  const { id: node, status } = pickRandom(stream, nodes);
  if (status !== 'up') return [{ kind: status === 'paused' ? 'resume' : 'restart', node }];
  const requests: SimulationInput[] = config.oneValue
    ? [{ kind: 'propose', node: nodes.findLast((n) => n.status === 'up' && n.oneValue!.role !== 'learner')!.id, value: 'juice' }]
    : ['x', 'y', 'z'].map((key) => ({ kind: 'command', operation: { op: 'put', key, value: String(node) } }));
  return pickRandom<SimulationInput[]>(stream, [
    requests,
    requests.slice(0, 2),
    [{ kind: 'crash', node }],
    [{ kind: 'pause', node }],
    [{ kind: 'set-node-sync', node, micros: 100_000 }],
    [{ kind: 'partition', groups: [[node], nodes.map(({ id }) => id).filter((id) => id !== node)] }],
    flights.slice(0, 2).map(({ id }) => ({ kind: 'duplicate', flight: id })),
  ]);
}

const CASES = propertySeeds(2).flatMap((seed) =>
  [3, 5, 9].flatMap((nodes) => ['story', 'raft-story', 'livelock'].map((id) => ({ id, nodes, seed }))),
);

eachByTier(
  it,
  { slow: ({ id, nodes, seed }) => seed === CASES[0]!.seed && ['story 3', 'livelock 9'].includes(`${id} ${nodes}`) },
  CASES,
)('draws readable messages in $id with $nodes nodes, seed $seed', async ({ id, nodes, seed }) => {
  const { title, text } = findBuiltInScenario(id)!;
  const duel = `cluster ${nodes} one-value=yes proposers=2 seed=${seed}\npropose n${nodes + 1} tea\nrun 5ms\npropose n${nodes + 2} milk`;
  const scenario = id === 'livelock' && nodes > 3 ? duel : text.replace('cluster 3', `cluster ${nodes}`);
  const page = await HostTestPage.open(undefined, { fallback: { title, scenario } });
  await page.request('board', { view: 'both' });
  const scenes: BoardScene[] = [];
  for (let i = 0; i < MAX_STORY_STEPS; i++) scenes.push(...(await pressNext(page)));
  const stream = makeRandomStream(seed, `free play ${id} ${nodes}`);
  for (let i = 0; i < TOUCHES; i++) {
    for (const input of drawInputs(stream, page.frame.frame)) await page.request('input', { input });
    scenes.push(...(await pressNext(page)), ...(await pressNext(page)));
  }
  expect(page.frame.frame.config.nodes).toBe(nodes);
  expect(scenes.filter(({ timeMicros, frame }) => timeMicros > frame.at && frame.flightCount > 1).length).toBeGreaterThan(5);
  expect(['1366×650', '1920×1080', '390×664'].flatMap((screen) => scenes.flatMap((scene) => findProblems(scene, screen)))).toEqual([]);
});
