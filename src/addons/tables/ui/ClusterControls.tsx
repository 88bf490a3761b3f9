// Shows what Synod has guessed about the cluster of a sequence, and lets the user correct it.
import { Button } from '../../../ui/kit/Button.tsx';
import { ToggleSwitch } from '../../../ui/kit/ChoiceControls.tsx';
import { NO_CLUSTER_CHOICES, type GuessedCluster } from '../../diagrams/model/index.ts';
import { chooseCluster, useTableEditor } from '../state/table-editor.ts';
import { Stepper } from './Stepper.tsx';

/** `cluster` is null while the text cannot be read. A choice may be the cause, so it can still be reset. */
export function ClusterControls({ cluster }: { readonly cluster: GuessedCluster | null }) {
  const choices = useTableEditor(({ clusterChoices }) => clusterChoices);
  const hasChoices = choices.acceptorCount !== null || choices.roles.length > 0;
  if (cluster === null && !hasChoices) return null;
  const chooseRole = (lifelineId: string, isAcceptor: boolean): void =>
    chooseCluster({ ...choices, roles: [...choices.roles.filter((role) => role.lifelineId !== lifelineId), { lifelineId, isAcceptor }] });
  return (
    <div className="log-table-toolbar" role="group" aria-label="Cluster">
      {cluster !== null && (
        <Stepper
          label="Acceptors"
          addLabel="Add an acceptor"
          removeLabel="Remove the last acceptor"
          value={cluster.acceptorCount}
          min={cluster.minAcceptorCount}
          max={cluster.maxAcceptorCount}
          onChange={(acceptorCount) => chooseCluster({ ...choices, acceptorCount })}
        />
      )}
      {cluster?.roles.map(({ lifelineId, name, isAcceptor }) => (
        <ToggleSwitch
          key={lifelineId}
          label={`${name} is an acceptor`}
          checked={isAcceptor}
          onChange={(checked) => chooseRole(lifelineId, checked)}
        />
      ))}
      {hasChoices && (
        <Button size="sm" variant="quiet" onClick={() => chooseCluster(NO_CLUSTER_CHOICES)}>
          Reset the cluster
        </Button>
      )}
    </div>
  );
}
