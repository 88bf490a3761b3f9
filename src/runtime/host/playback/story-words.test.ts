// Walks through each story, and reads its captions and its board as a new student would.
import { expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { listTexts, SCREENS } from '../../../core/view/board/cluster-testing.ts';
import { drawBoardView } from '../../../core/view/board/draw-view.ts';
import { THEME_COLORS } from '../../../core/view/drawing/colors.ts';
import { openStory, stepOf } from '../actions/story-testing.ts';
import type { HostTestPage } from '../testing.ts';

/** A pattern for a term, and the words that explain it. */
type Glossary = Readonly<Record<string, string>>;

const LOG_TERMS: Glossary = {
  nodes: 'Nodes are servers',
  log: 'a log lists commands',
  fsync: 'fsync saves it on disk',
  'timers?': 'timer, the ring',
  'heartbeats?': 'Heartbeat, a message',
  client: 'You are the client',
  'appl(y|ies|ied)': 'has applied the command: ',
  failover: 'called a failover',
  'no-op': 'that does nothing',
  'replay(s|ing)?': 'called a replay',
};

const PAXOS_TERMS: Glossary = {
  ...LOG_TERMS,
  'slots?': 'a slot, a numbered place',
  'ballots?': 'ballot 1.n1, an attempt',
  '\\d\\.n\\d': 'ballot 1.n1, an attempt',
  Prepare: 'Prepare asks',
  'promise[sd]?': 'a promise to reject',
  Accept: 'Accept asks',
  'vote[sd]?': 'by storing it',
  Accepted: 'the reply, Accepted',
  chosen: 'chosen, which means',
  'Phase 1': 'called Phase 1',
  gap: 'is a gap that blocks',
  checkpoint: 'A checkpoint is',
};

const RAFT_TERMS: Glossary = {
  ...LOG_TERMS,
  index: 'an index, a numbered place',
  term: 'term 1 (t1), an attempt',
  't\\d': 'term 1 (t1), an attempt',
  RequestVote: 'RequestVote seeks votes',
  AppendEntries: 'AppendEntries asks',
  AppendReply: 'the reply, AppendReply',
  committed: 'committed, which means',
  snapshot: 'A snapshot is',
};

const ONE_VALUE_TERMS: Glossary = {
  chosen: 'is chosen when',
  'proposers?': 'the proposers offer values',
  'ballots?': 'A ballot is',
  '\\d\\.[nP]\\d': '1.P1 is round 1, by P1',
  Accept: 'Accept asks',
  'promise[sd]?': 'a promise to reject',
  fsync: 'fsync makes',
  Accepted: 'The reply, Accepted',
  quorum: 'quorum, which means',
  Decided: 'Decided message tells',
  'Phase 1': 'called Phase 1',
  'Phase 2': 'in Phase 2 does it send',
  Prepare: 'Prepare asks',
  backoff: 'called backoff',
  livelock: 'That is a livelock',
};

interface Screen {
  readonly headline: string;
  readonly explanation: string;
  readonly board: readonly string[];
}

function readScreen(page: HostTestPage): Screen {
  // The brackets are a heading for a range of columns.
  const frame = { ...page.frame.frame, brackets: undefined };
  const step = stepOf(page);
  const scene = { frame, step, timeMicros: frame.at, colors: THEME_COLORS.light };
  const board = listTexts(drawBoardView(scene, 'both', SCREENS['1366×650']!).shapes).map(({ text }) => text);
  return { headline: step.headline, explanation: step.sentences.join(' '), board };
}

/** Leaves out what the board shows before anything has happened: its headings and its key. */
async function readChapters(id: string): Promise<Screen[]> {
  const page = await openStory(id);
  const screens = [readScreen(page)];
  while ((await page.request('show-step', { to: 'next' })).moved) screens.push(readScreen(page));
  return screens.map((screen) => ({ ...screen, board: screen.board.filter((text) => !screens[0]!.board.includes(text)) }));
}

eachByTier(it, { slow: 'all' }, [
  ['Multi-Paxos', ['story'], PAXOS_TERMS],
  ['Raft', ['raft-story'], RAFT_TERMS],
  ['one value', ['one-phase', 'late-proposer', 'livelock'], ONE_VALUE_TERMS],
])('the story of %s has short captions, and explains each term where it first appears', async (_name, ids, glossary) => {
  const screens: Screen[] = [];
  for (const id of ids) screens.push(...(await readChapters(id)));
  for (const [term, explanation] of Object.entries(glossary)) {
    // A capital letter marks the name of a message, such as Accept.
    const pattern = new RegExp(`\\b${term}\\b`, /^[A-Z]/.test(term) ? '' : 'i');
    const first = screens.find(({ headline, explanation, board }) => pattern.test([headline, explanation, ...board].join(' ')));
    expect.soft(`${first?.headline} ${first?.explanation}`, term).toContain(explanation);
  }
  for (const { explanation } of screens) {
    expect.soft(explanation.split(/[.?] /).length, explanation).toBeLessThanOrEqual(2);
    expect.soft(explanation.length, explanation).toBeLessThanOrEqual(130);
    expect.soft(explanation).not.toMatch(/commit index|write cache/);
  }
  if (glossary !== ONE_VALUE_TERMS)
    expect(screens.map(({ headline, explanation }) => headline + explanation).join()).not.toMatch(/Phase 2|quorum/);
});
