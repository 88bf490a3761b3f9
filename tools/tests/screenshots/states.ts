// All UI states to capture, each with the steps that produce it. Add new UI states here.
import { DIALOG_SCREENSHOTS } from './states/dialogs.ts';
import { DRAWER_SCREENSHOTS } from './states/drawers.ts';
import { GUIDED_SCREENSHOTS } from './states/guided.ts';
import { HOMEWORK_SCREENSHOTS } from './states/homework.ts';
import { INSPECTOR_SCREENSHOTS } from './states/inspector.ts';
import { STORAGE_SCREENSHOTS } from './states/storage.ts';
import { LECTURE_SCREENSHOTS } from './states/lecture.ts';
import { LESSON_SCREENSHOTS } from './states/lessons.ts';
import { MENU_SCREENSHOTS } from './states/menus.ts';
import { PRACTICE_SCREENSHOTS } from './states/practice.ts';
import { RAFT_SCREENSHOTS } from './states/raft.ts';
import { RECORDS_SCREENSHOTS } from './states/records.ts';
import { CLUSTER_DIAGRAM_SCREENSHOTS } from './states/cluster.ts';
import type { ScreenshotSetups } from './page-driver.ts';

export const SCREENSHOT_STATES: ScreenshotSetups = {
  ...GUIDED_SCREENSHOTS,
  ...RECORDS_SCREENSHOTS,
  ...CLUSTER_DIAGRAM_SCREENSHOTS,
  ...MENU_SCREENSHOTS,
  ...DRAWER_SCREENSHOTS,
  ...DIALOG_SCREENSHOTS,
  ...INSPECTOR_SCREENSHOTS,
  ...LESSON_SCREENSHOTS,
  ...HOMEWORK_SCREENSHOTS,
  ...LECTURE_SCREENSHOTS,
  ...PRACTICE_SCREENSHOTS,
  ...RAFT_SCREENSHOTS,
  ...STORAGE_SCREENSHOTS,
};
