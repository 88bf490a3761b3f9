// Copies and opens links that repeat a sweep, a comparison or an exploration.
import type { Result, FragmentParams } from '../../../../base/index.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { copyShareLink } from '../../../../ui/state/sharing/share.ts';
import { engineMismatchWarning } from '../model/measurement-link.ts';

/** Copies a link that repeats a sweep or a comparison. `save` downloads the results. */
export const copyMeasurementLink = (fragment: string, save: () => void): Promise<void> =>
  copyShareLink({
    subject: 'measurement',
    description: 'The link contains all settings, so it repeats the measurement with the same results.',
    build: () => ({ title: 'Measurement', fragment }),
    saveFile: save,
  });

/** Creates a URL handler that parses the parameters of a sweep, comparison or exploration and passes them to `start`. */
export const makeMeasurementLinkHandler =
  <T>(parse: (params: FragmentParams) => Result<T>, start: (request: T) => void): ((value: string, params: FragmentParams) => boolean) =>
  (_value: string, params: FragmentParams): boolean => {
    const request = parse(params);
    if (request.ok) {
      start(request.value);
      const warning = engineMismatchWarning(params);
      if (warning !== null) showNotice({ id: 'link-engine', tone: 'warning', title: 'The results may differ', text: warning });
    } else showNotice({ id: 'open', tone: 'error', title: 'The linked measurement was not started', text: request.error });
    return true;
  };
