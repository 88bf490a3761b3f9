// The durability table. It fills in as the runs are measured, and each row opens its run.
import { ChevronRight } from 'lucide-react';
import { useEffect } from 'react';
import { formatDuration, formatInteger } from '../../../../base/index.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Dialog } from '../../../../ui/kit/Dialog.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { DURABILITY_ROWS, type DurabilityRowId } from '../model/durability-runs.ts';
import type { DurabilityMeasurement } from '../model/measure-durability.ts';
import { openDurabilityRun, startMeasuring, useDurability } from '../state/durability-store.ts';
import { describeLyingDisk, describeMethod, ROW_TEXTS, summarizeDurability } from './durability-texts.ts';
import './durability.css';

export function DurabilityDialog() {
  const { stage, results, error } = useDurability();
  useEffect(() => void startMeasuring(), []);
  const fastest = Math.max(...DURABILITY_ROWS.map((row) => results[row]?.writesPerSecond ?? 0));
  const lyingDisk = results['lying-disk'];
  return (
    <Dialog title="Durability against throughput" width="wide">
      <div className="durability" aria-busy={stage === 'working'}>
        <div className="durability-lead">
          {stage === 'failed' ? (
            <p role="alert">
              {error} <Button onClick={() => void startMeasuring()}>Try again</Button>
            </p>
          ) : (
            <Status>{summarizeDurability(results) ?? 'Measuring the runs…'}</Status>
          )}
        </div>
        <table className="kit-table kit-table-ruled">
          <thead>
            <tr>
              <th scope="col">Run</th>
              <th scope="col">Writes per second</th>
              <th scope="col" className="durability-latency">
                Median latency
              </th>
              <th scope="col">Acknowledged writes lost</th>
            </tr>
          </thead>
          <tbody>
            {DURABILITY_ROWS.map((row) => (
              <Row key={row} row={row} measurement={results[row]} fastest={fastest} />
            ))}
          </tbody>
        </table>
        <p className="durability-lie">
          {lyingDisk !== undefined && (
            <>
              <b>What if the disk lies?</b> {describeLyingDisk(lyingDisk)}{' '}
              <Button variant="link" onClick={() => void openDurabilityRun('lying-disk')}>
                Open that run
              </Button>
            </>
          )}
        </p>
        <p className="kit-sentence">{results.each !== undefined && describeMethod(results.each)}</p>
      </div>
    </Dialog>
  );
}

interface RowProps {
  readonly row: DurabilityRowId;
  readonly measurement: DurabilityMeasurement | undefined;
  /** The throughput of a full bar. */
  readonly fastest: number;
}

function Row({ row, measurement, fastest }: RowProps) {
  const { name, description } = ROW_TEXTS[row];
  return (
    <tr>
      <th scope="row">
        <button type="button" onClick={() => void openDurabilityRun(row)}>
          <b>{name}</b>
          <ChevronRight aria-hidden />
        </button>
        <small>{description}</small>
      </th>
      <td>
        {measurement !== undefined && (
          <div className="durability-throughput">
            <span>{formatInteger(measurement.writesPerSecond)}</span>
            <i style={{ width: `${(100 * measurement.writesPerSecond) / fastest}%` }} />
          </div>
        )}
      </td>
      <td className="durability-latency">{measurement !== undefined && formatDuration(measurement.latencyMicros)}</td>
      <td data-lost={measurement !== undefined && measurement.lostWrites > 0}>
        {measurement !== undefined && formatInteger(measurement.lostWrites)}
      </td>
    </tr>
  );
}
