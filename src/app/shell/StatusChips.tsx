// Header chips that show whether the safety invariants hold and where the run is stored.
import { Check, FileCode, HardDrive, Lock, MemoryStick, OctagonAlert } from 'lucide-react';
import { standalonePageData } from '../../ui/state/standalone.ts';
import { toggleDrawer } from '../../ui/state/ui-state.ts';
import { useRunState } from '../../ui/state/run-state.ts';
import type { RunViewModel } from '../../runtime/host/protocol.ts';
import { Chip } from '../../ui/kit/Chip.tsx';
import { Tooltip } from '../../ui/kit/Tooltip.tsx';
import { formatInteger } from '../../base/units.ts';

export function InvariantStatusChip({ short }: { readonly short: boolean }) {
  const checks = useRunState((s) => s.frame?.checks);
  const violation = useRunState((s) => s.frame?.violation ?? null);
  if (checks === undefined || checks.length === 0) return null;
  const tried = checks.reduce((sum, c) => sum + c.tried, 0);
  const open = (): void => toggleDrawer('checks');
  if (violation !== null)
    return (
      <Chip
        tone="bad"
        icon={OctagonAlert}
        onClick={open}
        aria-label={`${violation.invariant} does not hold. Open the checks.`}
        data-part="checks"
      >
        {violation.invariant}
        {!short && ' does not hold'}
      </Chip>
    );
  const label = `${checks.length} checks hold, tried ${formatInteger(tried)} times. Open the checks.`;
  return (
    <Chip tone="ok" icon={Check} onClick={open} aria-label={label} className="shell-checks" data-part="checks">
      {checks.length}
      {!short && (
        <>
          {' '}
          {tried === 0 ? (
            <>checks, nothing tried yet</>
          ) : (
            <>
              checks hold <span className="shell-faint">{formatInteger(tried)} tries</span>
            </>
          )}
        </>
      )}
    </Chip>
  );
}

export function StorageChip() {
  const run = useRunState((s) => s.run);
  if (run === null) return null;
  const { icon, words, tip, tone } = describeStorage(run);
  return (
    <Tooltip text={tip} side="bottom">
      <Chip icon={icon} tone={tone} tabIndex={0}>
        {words}
      </Chip>
    </Tooltip>
  );
}

function describeStorage(run: Pick<RunViewModel, 'readOnly' | 'storage'>) {
  if (run.readOnly)
    return {
      icon: Lock,
      words: 'read-only: open in another tab',
      tip: 'The run is at work in another tab. Here everything can be looked at and nothing changed.',
      tone: 'warn',
    } as const;
  if (standalonePageData !== null)
    return {
      icon: FileCode,
      words: 'stand-alone page',
      tip: 'The run and the whole laboratory are in this one file. What you do here is gone when the page is closed; save the run to keep it.',
      tone: 'plain',
    } as const;
  if (run.storage.kind === 'memory')
    return { icon: MemoryStick, words: 'memory only', tip: `Gone when this tab closes: ${run.storage.why}`, tone: 'warn' } as const;
  const { rows, commits } = run.storage;
  return {
    icon: HardDrive,
    words: 'saved on this device',
    tip: `${formatInteger(rows)} rows of the nodes’ disks are in IndexedDB, written in ${formatInteger(commits)} transactions. A killed browser finds them again.`,
    tone: 'plain',
  } as const;
}
