// Tests that the colors are readable, and that no color can be mistaken for one with another meaning.
import { describe, expect, it } from 'vitest';
import { mixColors, THEME_COLORS } from './colors.ts';

type Matrix = readonly (readonly number[])[];

/** Matrices for linear RGB at full severity, from Machado, Oliveira and Fernandes (2009). */
// prettier-ignore
const VISIONS: Readonly<Record<string, Matrix>> = {
  'normal vision': [[1, 0, 0], [0, 1, 0], [0, 0, 1]],
  protanopia: [[0.152286, 1.052583, -0.204868], [0.114503, 0.786281, 0.099216], [-0.003882, -0.048116, 1.051998]],
  deuteranopia: [[0.367322, 0.860646, -0.227968], [0.280085, 0.672501, 0.047413], [-0.01182, 0.04294, 0.968881]],
  tritanopia: [[1.255528, -0.076749, -0.178779], [-0.078411, 0.930809, 0.147602], [0.004733, 0.691367, 0.3039]],
};
// prettier-ignore
const RGB_TO_LMS: Matrix = [[0.412221, 0.536333, 0.051446], [0.211903, 0.6807, 0.107397], [0.088302, 0.281719, 0.629979]];
// prettier-ignore
const LMS_TO_OKLAB: Matrix = [[0.210454, 0.793618, -0.004072], [1.977998, -2.428592, 0.450594], [0.025904, 0.782772, -0.808676]];

const dot = (a: readonly number[], b: readonly number[]): number => a.reduce((sum, x, i) => sum + x * b[i]!, 0);
const multiply = (matrix: Matrix, vector: readonly number[]): number[] => matrix.map((row) => dot(row, vector));

const linearRgb = (hex: string): number[] =>
  [1, 3, 5].map((i) => parseInt(hex.slice(i, i + 2), 16) / 255).map((c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4));

function oklab(hex: string, vision = VISIONS['normal vision']!): number[] {
  const seen = multiply(vision, linearRgb(hex)).map((c) => Math.min(1, Math.max(0, c)));
  return multiply(LMS_TO_OKLAB, multiply(RGB_TO_LMS, seen).map(Math.cbrt));
}

/** The distance in Oklab, times 100. A difference of 2 is just noticeable. */
function distance(a: string, b: string, vision?: Matrix): number {
  const other = oklab(b, vision);
  const difference = oklab(a, vision).map((x, i) => x - other[i]!);
  return 100 * Math.sqrt(dot(difference, difference));
}

function hueDegreesBetween(a: string, b: string): number {
  const [first, second] = [a, b].map((hex) => oklab(hex).slice(1)) as [number[], number[]];
  return (Math.acos(dot(first, second) / Math.sqrt(dot(first, first) * dot(second, second))) * 180) / Math.PI;
}

function contrast(a: string, b: string): number {
  const luminances = [a, b].map((hex) => dot([0.2126, 0.7152, 0.0722], linearRgb(hex)) + 0.05);
  return Math.max(...luminances) / Math.min(...luminances);
}

const minDistance = (colors: readonly string[], vision: Matrix): number =>
  Math.min(...colors.flatMap((a, i) => colors.slice(0, i).map((b) => distance(a, b, vision))));

describe.each(Object.entries(THEME_COLORS))('the %s theme', (_, c) => {
  it('has a contrast of 4.5:1 for text on every surface, and on a tint of its own color', () => {
    for (const text of [c.ink, c.ink2, c.ink3, c.warn, c.bad, ...c.nodes])
      for (const surface of [c.bg, c.surface, c.raised, c.sunken, c.cell, c.warnSoft, c.badSoft, mixColors(text, 0.14, c.surface)])
        expect(contrast(text, surface), `${text} on ${surface}`).toBeGreaterThanOrEqual(4.5);
    for (const node of c.nodes) expect(contrast(c.onNode, node), node).toBeGreaterThanOrEqual(4.5);
  });

  it.each(Object.entries(VISIONS))('keeps the nodes apart under %s', (_name, vision) => {
    expect(minDistance(c.nodes.slice(0, 3), vision)).toBeGreaterThan(8.5);
    expect(minDistance(c.nodes.slice(0, 5), vision)).toBeGreaterThan(7);
    expect(minDistance(c.nodes, vision)).toBeGreaterThan(5);
  });

  it('gives each of the first five nodes a hue of its own', () => {
    const first = c.nodes.slice(0, 5);
    for (const [i, a] of first.entries())
      for (const b of first.slice(0, i)) expect(hueDegreesBetween(a, b), `${a}, ${b}`).toBeGreaterThan(25);
  });

  it('keeps the nodes away from red and amber, and the first five in other hues', () => {
    for (const reserved of [c.bad, c.warn]) {
      for (const node of c.nodes) expect(distance(node, reserved), node).toBeGreaterThan(10);
      for (const node of c.nodes.slice(0, 5)) {
        expect(distance(node, reserved), node).toBeGreaterThan(15);
        expect(hueDegreesBetween(node, reserved), node).toBeGreaterThan(45);
      }
    }
  });
});
