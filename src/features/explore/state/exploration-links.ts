import { downloadText } from '../../../ui/state/download.ts';
import { makeCompressedLink } from '../../../ui/state/share-link.ts';
import { copyShareLink } from '../../../ui/state/share.ts';
import { openDrawer } from '../../../ui/state/ui-state.ts';
import { makeMeasurementLinkHandler } from '../../sweep/state/measurement-links.ts';
import { explorationFragment, parseExplorationFragment } from '../model/exploration-link.ts';
import { startExploring, useExploration, type ExplorationLinkData } from './exploration.ts';

export const copyExplorationLink = ({ trace, event, options }: ExplorationLinkData): Promise<void> =>
  copyShareLink((page) => makeCompressedLink(page, trace, (packed) => explorationFragment(packed, event, options)), {
    what: 'run',
    copied: 'contain the run, the starting event and the bounds, so anyone who opens it explores the same states.',
    save: { label: 'Save the run as a file', run: () => downloadText(`explored-from-event-${event}.synod.json`, trace) },
  });

export const openExplorationLink = makeMeasurementLinkHandler(parseExplorationFragment, (options) => {
  useExploration.setState({ options });
  openDrawer('explore');
  void startExploring(options);
});
