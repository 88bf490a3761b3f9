// Loads `second-stage.ts`. Until it arrives, or if it fails to load, the page works without its parts.
import { createElement, useEffect, type ComponentType } from 'react';
import { create } from 'zustand';
import { once } from '../../base/index.ts';
import { useHasPainted } from '../kit/use-has-painted.ts';
import { waitForActions } from '../state/playback/transitions.ts';
import type * as secondStage from './second-stage.ts';

type SecondStage = typeof secondStage;

const useLoadedStage = create<SecondStage | null>()(() => null);

/** Resolves to null if the file cannot be loaded, which `start-page.ts` reports. */
export const loadSecondStage = once(async () => {
  const stage = await import('./second-stage.ts').catch(() => null);
  useLoadedStage.setState(stage, true);
  return stage;
});

/** Starts the download once the caller has been painted and a link has opened its run. It would otherwise delay both. */
export function useSecondStage(): SecondStage | null {
  const hasPainted = useHasPainted();
  useEffect(() => {
    if (hasPainted && useLoadedStage.getState() === null) void waitForActions().then(loadSecondStage);
  }, [hasPainted]);
  return useLoadedStage();
}

/** Makes a component that renders nothing until the second stage has loaded. */
export function secondStageComponent<Props extends object>(select: (stage: SecondStage) => ComponentType<Props>): ComponentType<Props> {
  return function SecondStageComponent(props) {
    const stage = useSecondStage();
    return stage && createElement(select(stage), props);
  };
}
