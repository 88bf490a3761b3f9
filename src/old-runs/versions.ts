// One source runs the nodes of engines 3 to 5. A run must replay unchanged, so each later fix is guarded by one of these tests.
import type { CommonSettings } from '../consensus/settings.ts';

interface HasEngine {
  readonly settings: Pick<CommonSettings, 'engine'>;
}

export const isEngine3 = ({ settings }: HasEngine): boolean => settings.engine === 3;

export const isUpToEngine4 = ({ settings }: HasEngine): boolean => settings.engine <= 4;
