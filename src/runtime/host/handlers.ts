// Maps each request type to its handler.
import { handleSetMetadata, handlePutBookmark, handleRemoveBookmark } from './on-about.ts';
import { handleInput, handleSwitchBranch, handleUndo } from './on-acts.ts';
import { handleExportAssignment, handleCheckGoals } from './on-assignment.ts';
import {
  handleCompareBranches,
  handleRemoveBranch,
  handleRenameBranch,
  handleRestoreBranches,
  handleStopComparing,
} from './on-branches.ts';
import { handleAddBranch } from './on-explore.ts';
import { handleCheckHistory } from './on-history.ts';
import { handleDigest, handleListEvents, handleFindEvents, handleSlotDetail, handleStoredRows, handleSetLogView } from './on-looks.ts';
import { handleRecoveryDetail } from './on-recovery.ts';
import { handleCreateLink, handleOpenConfig, handleOpenScenario, handleOpenTrace, handleSave, handleStopOpening } from './on-open.ts';
import { handleMigrateRun, handleOpenRun, handleRemoveRun, handleRenameRun, handleListRuns, handleSaveRun } from './on-runs.ts';
import { handleStart } from './on-start.ts';
import { handlePastFlight, handleSpaceTime } from './on-space-time.ts';
import {
  handleCheckCondition,
  handlePause,
  handlePlay,
  handleRunUntil,
  handleSeek,
  handleSeekTime,
  handleSetSpeed,
  handleStep,
} from './on-time.ts';
import { handleTrend } from './on-trend.ts';
import type { RequestHandlerMap } from './host.ts';
import { RejectedError } from './refused.ts';

export const requestHandlers: RequestHandlerMap = {
  start: handleStart,
  'open-scenario': handleOpenScenario,
  'open-config': handleOpenConfig,
  'open-trace': handleOpenTrace,
  'move-run': handleMigrateRun,
  'choose-engine': () => Promise.reject(new RejectedError('Only the router can choose an engine.')),
  'stop-opening': handleStopOpening,
  runs: handleListRuns,
  'open-run': handleOpenRun,
  'rename-run': handleRenameRun,
  'remove-run': handleRemoveRun,
  'save-run': handleSaveRun,
  save: handleSave,
  link: handleCreateLink,
  play: handlePlay,
  pause: handlePause,
  speed: handleSetSpeed,
  step: handleStep,
  seek: handleSeek,
  'seek-time': handleSeekTime,
  'run-until': handleRunUntil,
  holds: handleCheckCondition,
  input: handleInput,
  view: handleSetLogView,
  events: handleListEvents,
  'find-events': handleFindEvents,
  'slot-detail': handleSlotDetail,
  'stored-rows': handleStoredRows,
  recovery: handleRecoveryDetail,
  'space-time': handleSpaceTime,
  'past-flight': handlePastFlight,
  'switch-branch': handleSwitchBranch,
  'rename-branch': handleRenameBranch,
  'remove-branch': handleRemoveBranch,
  'restore-branches': handleRestoreBranches,
  'compare-branches': handleCompareBranches,
  'stop-comparing': handleStopComparing,
  'add-branch': handleAddBranch,
  undo: handleUndo,
  about: handleSetMetadata,
  'put-bookmark': handlePutBookmark,
  'remove-bookmark': handleRemoveBookmark,
  'check-history': handleCheckHistory,
  trend: handleTrend,
  assignment: handleExportAssignment,
  goals: handleCheckGoals,
  digest: handleDigest,
  painted: (context) => {
    context.sender.painted();
    return Promise.resolve(null);
  },
};
