// Points first-time visitors to the first lesson. Disappears once a lesson has been started or the hint is dismissed.
import { GraduationCap, X } from 'lucide-react';
import { CommandButton } from '../../../../ui/kit/CommandButton.tsx';
import { standalonePageData } from '../../../../ui/state/sharing/standalone.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import { ToolButton } from '../../../../ui/kit/Button.tsx';
import { useInstructionPanel } from '../../../../ui/state/feature-registry.ts';
import { announcedCourse } from '../state/announced-course.ts';
import './getting-started.css';
import { useContentItems } from '../../../../ui/state/content/published-items.ts';

export function GettingStartedHint() {
  const hasProgress = useContentItems(({ index }) => Object.keys(index.progress ?? {}).length > 0);
  const isNewUser = useUiState((c) => !c.knowsStart && c.lesson === '') && !hasProgress;
  // A standalone page or an assignment provides its own instructions.
  const guided = useInstructionPanel() !== null || standalonePageData !== null;
  const loaded = useUserLessons((own) => own.loaded);
  if (!loaded || !isNewUser || guided || announcedCourse !== null) return null;
  return (
    <div className="kit-row first-step" role="group" aria-label="Where to start">
      <GraduationCap className="kit-icon" aria-hidden />
      <p>New to Paxos?</p>
      <CommandButton command="continuePath" label="Start lesson 1" tooltip="Begin here if Paxos is new to you." size="sm" />
      <ToolButton icon={X} label="Dismiss" onClick={() => useUiState.setState({ knowsStart: true })} />
    </div>
  );
}
