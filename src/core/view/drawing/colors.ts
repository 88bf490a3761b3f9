// Theme colors for shapes. The page uses CSS variables, and exported images use resolved colors.
import type { NodeId } from '../../../base/index.ts';
import type { BallotViewModel } from '../frame.ts';
import type { OneValueCluster } from '../../../consensus/index.ts';
import { modeOf } from '../../sim/protocol/protocol-catalog.ts';

/** A tenth node would reuse the first color. */
export const NODE_COLOR_COUNT = 9;

export interface ThemeColors {
  /** The ground behind the cards. */
  readonly bg: string;
  readonly surface: string;
  readonly raised: string;
  readonly sunken: string;
  readonly line: string;
  readonly lineSoft: string;
  readonly lineStrong: string;
  readonly cell: string;
  readonly ink: string;
  readonly ink2: string;
  readonly ink3: string;
  readonly ok: string;
  readonly warn: string;
  readonly warnSoft: string;
  readonly bad: string;
  readonly badSoft: string;
  readonly nodes: readonly string[];
  readonly onNode: string;
}

/** Builds the colors from the CSS tokens of ui/tokens.css. `read` receives a variable name such as `--ink-2`. */
export const themeColorsFromTokens = (read: (variable: string) => string): ThemeColors => ({
  bg: read('--bg'),
  surface: read('--surface'),
  raised: read('--raised'),
  sunken: read('--sunken'),
  line: read('--line'),
  lineSoft: read('--line-soft'),
  lineStrong: read('--line-strong'),
  cell: read('--cell'),
  ink: read('--ink'),
  ink2: read('--ink-2'),
  ink3: read('--ink-3'),
  ok: read('--ok'),
  warn: read('--warn'),
  warnSoft: read('--warn-soft'),
  bad: read('--bad'),
  badSoft: read('--bad-soft'),
  nodes: Array.from({ length: NODE_COLOR_COUNT }, (_, i) => read(`--n${i + 1}`)),
  onNode: read('--on-node'),
});

/** Colors that follow the page's theme, contrast setting and forced colors. */
export const CSS_THEME_COLORS = themeColorsFromTokens((variable) => `var(${variable})`);

/** The first colors are the easiest to tell apart, so the separate proposers of Paxos for one value get them. */
export function assignNodeColors<T>(palette: readonly T[], cluster: OneValueCluster): readonly T[] {
  return modeOf(cluster).hasProposers && cluster.proposers > 0
    ? palette.map((_, i) => palette.at((i - cluster.nodes) % palette.length)!)
    : palette;
}

export const nodeColor = (c: ThemeColors, node: NodeId): string => c.nodes[(node - 1) % c.nodes.length]!;

/** Returns the color of the ballot's owner, or a neutral color if there is no ballot. */
export const ballotColor = (c: ThemeColors, ballot: Pick<BallotViewModel, 'node'> | null): string =>
  ballot === null ? c.ink2 : nodeColor(c, ballot.node);

export const nodeCssColor = (node: NodeId): string => nodeColor(CSS_THEME_COLORS, node);
export const ballotCssColor = (ballot: Pick<BallotViewModel, 'node'> | null): string => ballotColor(CSS_THEME_COLORS, ballot);

/**
 * Blends two hex colors or two CSS variables. `share` (0 to 1) is the weight of the first. Channels are rounded to integers, so that
 * exported images are identical on all platforms.
 */
export function mixColors(first: string, share: number, second: string): string {
  if (first.startsWith('var(')) return `color-mix(in oklab, ${first} ${Math.round(share * 100)}%, ${second})`;
  const channel = (hex: string, i: number): number => parseInt(hex.slice(1 + 2 * i, 3 + 2 * i), 16);
  const mixed = [0, 1, 2].map((i) => Math.round(channel(first, i) * share + channel(second, i) * (1 - share)));
  return `#${mixed.map((n) => n.toString(16).padStart(2, '0')).join('')}`;
}

export type ImageTheme = 'light' | 'dark';

/** Colors of exported images, which cannot use CSS variables. A test compares them with the CSS tokens. */
export const THEME_COLORS: Readonly<Record<ImageTheme, ThemeColors>> = {
  light: {
    bg: '#eef0f3',
    surface: '#ffffff',
    raised: '#ffffff',
    sunken: '#f4f6f8',
    line: '#d8dde4',
    lineSoft: '#e8ebf0',
    lineStrong: '#8b94a2',
    cell: '#edf0f4',
    ink: '#141922',
    ink2: '#465060',
    ink3: '#5a6473',
    ok: '#2b7019',
    warn: '#8f5f00',
    warnSoft: '#fdf1d6',
    bad: '#c0211c',
    badSoft: '#fdeae8',
    nodes: ['#165bf0', '#8525b6', '#0e6c64', '#284400', '#6e145c', '#024282', '#676096', '#7c4236', '#bb2480'],
    onNode: '#ffffff',
  },
  dark: {
    bg: '#0b0e12',
    surface: '#13171d',
    raised: '#1b2028',
    sunken: '#0f1318',
    line: '#2b323d',
    lineSoft: '#212730',
    lineStrong: '#6c7685',
    cell: '#28303b',
    ink: '#edf1f6',
    ink2: '#b3bdca',
    ink3: '#929dac',
    ok: '#7fd36b',
    warn: '#f2c14e',
    warnSoft: '#2d2410',
    bad: '#ff8078',
    badSoft: '#361817',
    nodes: ['#419dfe', '#ccaefd', '#36d8be', '#8cd80a', '#ec60e8', '#9ae6fe', '#85b1ce', '#aea86f', '#c589a4'],
    onNode: '#0b0e12',
  },
};

export const imageColorsOf = (theme: ImageTheme, cluster: OneValueCluster): ThemeColors => ({
  ...THEME_COLORS[theme],
  nodes: assignNodeColors(THEME_COLORS[theme].nodes, cluster),
});
