// All UI states to capture, each with the steps that produce it. Add new UI states here.
import { DIALOG_STATES } from './states/dialogs.ts';
import { DRAWER_STATES } from './states/drawers.ts';
import { HOMEWORK_STATES } from './states/homework.ts';
import { INSPECTOR_STATES } from './states/inspector.ts';
import { STORAGE_STATES } from './states/storage.ts';
import { LECTURE_STATES } from './states/lecture.ts';
import { LESSON_STATES } from './states/lessons.ts';
import { MENU_STATES } from './states/menus.ts';
import { PRACTICE_STATES } from './states/practice.ts';
import { RAFT_STATES } from './states/raft.ts';
import { STAGE_STATES } from './states/stage.ts';
import type { ScreenshotSetups } from './page-driver.ts';

export const SCREENSHOT_STATES: ScreenshotSetups = {
  ...STAGE_STATES,
  ...MENU_STATES,
  ...DRAWER_STATES,
  ...DIALOG_STATES,
  ...INSPECTOR_STATES,
  ...LESSON_STATES,
  ...HOMEWORK_STATES,
  ...LECTURE_STATES,
  ...PRACTICE_STATES,
  ...RAFT_STATES,
  ...STORAGE_STATES,
};
