// Covers the laboratory while the code of the course's front page loads.
import { Suspense } from 'react';
import { lazyComponent } from '../../../ui/state/lazy-component.ts';

const CoursePage = lazyComponent(async () => (await import('./CoursePage.tsx')).CoursePage);

export const LazyCoursePage = () => (
  <Suspense fallback={<div style={{ position: 'fixed', inset: 0, zIndex: 'var(--z-popup)', background: 'var(--bg)' }} />}>
    <CoursePage />
  </Suspense>
);
