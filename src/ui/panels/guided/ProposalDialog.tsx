// Lets any proposer or acceptor propose a value of the user's choice.
import { useId, useState, type SyntheticEvent } from 'react';
import { nodeName } from '../../../base/index.ts';
import { VALUE_PATTERN } from '../../../consensus/one-value.ts';
import { Button } from '../../kit/Button.tsx';
import { Select } from '../../kit/ChoiceControls.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { TextField } from '../../kit/Field.tsx';
import { sendProposerInput, useProposalDialog } from '../../state/controls/proposals.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { closeDialog } from '../../state/ui-state.ts';
import { suggestValue } from './proposer-actions.ts';

const TITLE = 'Propose a value';

export function ProposalDialog() {
  const frame = useRunState((s) => s.frame);
  const selected = useProposalDialog((s) => s.node);
  const [typed, setTyped] = useState<string | null>(null);
  const formId = useId();
  const running = frame?.nodes.filter(({ status }) => status === 'up') ?? [];
  const nodes = ['proposer', 'acceptor'].flatMap((role) => running.filter((node) => node.oneValue?.role === role));
  const node = nodes.find(({ id }) => id === selected) ?? nodes[0];
  if (frame === null || node === undefined) return <Dialog title={TITLE} text="No proposer or acceptor is running." />;
  const text = typed ?? suggestValue(frame, node);
  const isValid = VALUE_PATTERN.test(text.trim());
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    closeDialog();
    void sendProposerInput({ kind: 'propose', node: node.id, value: text.trim() });
  };
  return (
    <Dialog
      title={TITLE}
      text="The node starts a new attempt. If Phase 1 finds an earlier value, the node must propose that one instead."
      actions={
        <>
          <Button onClick={closeDialog}>Cancel</Button>
          <Button type="submit" form={formId} variant="primary" disabled={!isValid}>
            Propose
          </Button>
        </>
      }
    >
      <form id={formId} className="kit-stack-loose" onSubmit={submit}>
        <TextField
          label="Value"
          value={text}
          autoFocus
          autoCapitalize="none"
          error={isValid ? undefined : 'Enter one word of at most 40 characters.'}
          onFocus={({ target }) => target.select()}
          onChange={({ target }) => setTyped(target.value)}
        />
        <Select
          label="Proposer"
          value={String(node.id)}
          options={nodes.map(({ id }) => ({ value: String(id), label: nodeName(id) }))}
          onChange={(id) => useProposalDialog.setState({ node: Number(id) })}
        />
      </form>
    </Dialog>
  );
}
