import { Suspense } from 'react';
import { listFeatureHooks, type FinishedWork } from '../state/feature-registry.ts';

/** If the finished work is on the learning path, marks it as done and shows a button for the next item. */
export const NextOnPath = (work: FinishedWork) => (
  <Suspense>
    {listFeatureHooks('PathItemEnd').map((End, i) => (
      <End key={i} {...work} />
    ))}
  </Suspense>
);
