// The banner of a run with rule code. It also reports an error of the code that has stopped the run.
import { Code, OctagonAlert } from 'lucide-react';
import { useEditorNavigation } from '../../addons/build-paxos/state/editor-navigation.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { Banner } from './Banner.tsx';
import { usePermission } from '../../ui/state/page/permissions.ts';

export function RuleCodeBanner() {
  const failure = useRunState((s) => s.run?.ruleFailure);
  const isEditing = useEditorNavigation((s) => s.isOpen);
  const offersEditors = usePermission('offersEditors');
  const action = !isEditing && offersEditors && 'editRules';
  if (failure === undefined)
    return isEditing ? null : <Banner tone="info" icon={Code} title="This run uses custom code." action={action} />;
  return (
    <Banner
      tone="bad"
      icon={OctagonAlert}
      title={`Your code stops the run${failure.line === null ? '' : ` in line ${failure.line}`}.`}
      action={action}
    >
      {failure.message}
    </Banner>
  );
}
