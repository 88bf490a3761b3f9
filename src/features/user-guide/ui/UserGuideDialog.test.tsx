// @vitest-environment happy-dom
// @module-tag slow
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { openUserGuide } from '../state/guide-location.ts';
import { UserGuideDialog } from './UserGuideDialog.tsx';

afterEach(cleanup);

it.each([
  ['', undefined],
  ['glossary', undefined],
  ['reference-grading/student-ids', undefined],
  ['no-such-page', expect.stringMatching(/no-such-page.* was not found/)],
  ['glossary/no-such-section', expect.stringMatching(/no-such-section.* was not found.*“Glossary”/)],
])('says whether the address “%s” is unknown', (path, message: unknown) => {
  openUserGuide(path);
  render(<UserGuideDialog />);
  expect(screen.queryByRole('alert')?.textContent).toEqual(message);
});
