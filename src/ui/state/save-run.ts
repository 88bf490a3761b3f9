import { verbatim, errorMessageOf } from '../../base/index.ts';
import { downloadText } from './download.ts';
import { engine } from './engine-client.ts';
import { showNotice } from './notices.ts';
import { markRunSaved } from './unsaved-changes.ts';

export async function saveRunAsFile(): Promise<void> {
  try {
    const { name, text } = await engine.request('save');
    downloadText(name, text);
    markRunSaved();
    showNotice({
      id: 'saved',
      title: `Saved as ${verbatim(name)}`,
      text: 'The file contains the run’s settings and all your actions. Opening it on any device reproduces exactly the same run.',
    });
  } catch (error) {
    showNotice({ id: 'saved', tone: 'error', title: 'The run was not saved', text: errorMessageOf(error) });
  }
}
