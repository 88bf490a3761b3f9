// Help drawer: an introduction, the offline status, links to the user guide and the legend, and the glossary.
import type { ReactNode } from 'react';
import { BookOpen } from 'lucide-react';
import { glossaryOf } from '../../protocols/glossary.ts';
import { openUserGuide } from '../../features/user-guide/state/guide-location.ts';
import { Button } from '../../ui/kit/Button.tsx';
import { CommandButton } from '../../ui/kit/CommandButton.tsx';
import { Fact } from '../../ui/kit/Lists.tsx';
import { useLayoutMode } from '../../ui/kit/layout-mode.ts';
import { Section } from '../../ui/kit/Panel.tsx';
import { useOfflineStatus, type OfflineStatus } from '../../ui/state/persistence/offline.ts';
import { standalonePageData } from '../../ui/state/sharing/standalone.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { EssentialShortcuts } from './KeysDialog.tsx';
import './help.css';
import { DEFAULT_PROTOCOL } from '../../core/sim/protocol/protocol-registry.ts';
import { useMode } from '../../ui/state/engine/run-mode.ts';

const OFFLINE_TEXTS: Readonly<Record<OfflineStatus, string>> = {
  unsupported: 'This address needs a network. An offline copy requires HTTPS and a browser that allows service workers.',
  copying: 'Synod is copying its files to this device. Until the copy is complete, this address needs a network.',
  failed: 'Synod could not copy its files to this device, so this address needs a network. Reload the page to try again.',
  ready: 'Synod and its user guide are stored on this device, so this address opens without a network.',
};

export function HelpDrawer(): ReactNode {
  const offline = useOfflineStatus();
  const { guidePage, hasProtocolChoice, terms } = useMode();
  const phone = useLayoutMode() === 'phone';
  return (
    <>
      <Section title="About Synod">
        <p>
          Synod simulates the Multi-Paxos and Raft consensus protocols, which keep a replicated log consistent when servers fail. Step
          through a run, crash nodes, drop messages or slow down disks, and see how the cluster responds. Everything runs in your browser.
        </p>
        <div className="kit-row-wrap">
          <CommandButton command="userGuide" variant="primary" icon={BookOpen} />
          <Button onClick={() => openUserGuide('glossary')}>Glossary</Button>
          <CommandButton command="legend" />
          <CommandButton command="palette" />
          <CommandButton command="appearance" />
          <Button onClick={() => openUserGuide('accessibility')}>Accessibility</Button>
        </div>
      </Section>
      <Section title="Offline use">
        <p className="help-note">
          {standalonePageData === null ? OFFLINE_TEXTS[offline] : 'This file contains Synod, and needs no network.'}
        </p>
      </Section>
      {!phone && (
        <Section title="Essential shortcuts">
          <EssentialShortcuts />
          <CommandButton command="keys" />
        </Section>
      )}
      <Section title="Teaching">
        <p className="help-note">
          The Teach menu lets you present a run, print handouts, write lessons, and create and grade assignments. Students need only a link.
        </p>
        <Button onClick={() => openUserGuide('teaching')}>Read the teaching guide</Button>
      </Section>
      {guidePage !== undefined && (
        <Section title={terms.title}>
          <Button onClick={() => openUserGuide(guidePage)}>Read its guide</Button>
        </Section>
      )}
      {hasProtocolChoice && (
        <Section title="Paxos or Raft">
          <p className="help-note">Compare the terms, rules, latency, elections and recovery of the two protocols.</p>
          <CommandButton command="raft" label="Open the comparison" />
        </Section>
      )}
      {guidePage === undefined && <ProtocolGlossary />}
    </>
  );
}

/** The glossary entries that apply to the open run's protocol. */
function ProtocolGlossary(): ReactNode {
  const current = useRunState((s) => s.frame?.config.protocol ?? DEFAULT_PROTOCOL);
  return (
    <Section title="Glossary">
      <dl className="kit-stack help-words">
        {glossaryOf(current).map(({ term, definition }) => (
          <Fact key={term} name={term} value={definition} />
        ))}
      </dl>
    </Section>
  );
}
