// The parts of the guided view that the first steps do not need. They load as one file, through `load-second-stage.ts`.
export { describeBoardView, drawBoardView } from '../../core/view/board/draw-view.ts';
export { glossaryOf } from '../../protocols/glossary.ts';
export { MenuPopup } from '../kit/MenuPopup.tsx';
export { TooltipPopup } from '../kit/TooltipPopup.tsx';
export { DrawerFrame } from './drawer/DrawerFrame.tsx';
export { BoardTargets } from './guided/BoardTargets.tsx';
export { ClusterSettings } from './guided/ClusterSettings.tsx';
export { DiskTargets } from './guided/DiskTargets.tsx';
export { LoadControls } from './guided/LoadControls.tsx';
export { LogTargets } from './guided/LogTargets.tsx';
export { OneValueActions } from './guided/OneValueActions.tsx';
export { WaitingRunHint } from './guided/WaitingRunHint.tsx';
export { WhyCard } from './guided/WhyAnswer.tsx';
export { DiskViewSwitch } from './records/DiskViewSwitch.tsx';
export { RecordControls } from './records/RecordControls.tsx';
export { DisplayedBranch } from './timeline/DisplayedBranch.tsx';
export { ScenarioSuggestions } from './start/ScenarioSuggestions.tsx';
