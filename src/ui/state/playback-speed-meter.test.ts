import { describe, expect, it } from 'vitest';
import { PlaybackSpeedMeter } from './playback-speed-meter.ts';

/** Plays for `seconds` of real time at a fraction of the selected speed, with a frame every 50 ms. Returns the last measurement. */
function play(meter: PlaybackSpeedMeter, speed: number, fraction: number, from: number, seconds: number): number | null {
  let measured: number | null = null;
  for (let now = from; now <= from + seconds * 1000; now += 50)
    measured = meter.record({ shownAt: now * 1000 * speed * fraction, playing: true, speed }, now);
  return measured;
}

describe('PlaybackSpeedMeter', () => {
  it('returns null when the selected speed is reached', () => {
    expect(play(new PlaybackSpeedMeter(), 1, 1, 0, 3)).toBeNull();
    expect(play(new PlaybackSpeedMeter(), 0.05, 0.95, 0, 3)).toBeNull();
  });

  it('reports the achieved speed after one second and resets on pause', () => {
    const meter = new PlaybackSpeedMeter();
    expect(play(meter, 1, 0.7, 0, 0.9)).toBeNull();
    expect(play(meter, 1, 0.7, 950, 2)).toBeCloseTo(0.7);
    expect(meter.record({ shownAt: 2_100_000, playing: false, speed: 1 }, 3000)).toBeNull();
  });

  it('resets after a speed change or a suspension', () => {
    const meter = new PlaybackSpeedMeter();
    expect(play(meter, 100, 0.4, 0, 2)).toBeCloseTo(40);
    expect(meter.record({ shownAt: 90_000_000, playing: true, speed: 1 }, 2050)).toBeNull();
    expect(meter.record({ shownAt: 90_100_000, playing: true, speed: 1 }, 9000)).toBeNull();
  });
});
