// All UI states to capture, each with the steps that produce it. Add new UI states here.
import { DIALOGS } from './states/dialogs.ts';
import { DRAWERS } from './states/drawers.ts';
import { HOMEWORK } from './states/homework.ts';
import { INSPECTOR } from './states/inspector.ts';
import { KEEPING } from './states/keeping.ts';
import { LECTURE } from './states/lecture.ts';
import { LESSON_STATES } from './states/lessons.ts';
import { MENUS } from './states/menus.ts';
import { PRACTICE } from './states/practice.ts';
import { RAFT_STATES } from './states/raft.ts';
import { STAGE } from './states/stage.ts';
import type { States } from './tour.ts';

export const STATES: States = {
  ...STAGE,
  ...MENUS,
  ...DRAWERS,
  ...DIALOGS,
  ...INSPECTOR,
  ...LESSON_STATES,
  ...HOMEWORK,
  ...LECTURE,
  ...PRACTICE,
  ...RAFT_STATES,
  ...KEEPING,
};
