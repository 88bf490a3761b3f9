import type { Say, Walker } from '../../../runtime/engines/engine.ts';
import { stillsOf } from '../model/film.ts';
import { cuePicture } from '../../../core/view/picture/cue-picture.ts';
import type { SvgFile } from '../../../core/view/picture/to-svg.ts';
import type { CuesJob } from './export-protocol.ts';
import { Refused } from '../../../runtime/host/refused.ts';
import { PdfFile } from './pdf.ts';
import { drawn, printPicture } from './picture-job.ts';
import type { Made } from './text-job.ts';
import { ZipFile } from './zip-file.ts';

const SIZE = { width: 1280, height: 720 } as const;
/** Pixels per drawing unit; high enough for projectors and print. */
const SCALE = 2;

/** Collects slides into a PDF or ZIP file. */
interface Binder {
  readonly extension: string;
  add(picture: SvgFile, number: string): void | Promise<void>;
  end(): Blob;
}

export async function cuesJob({ as, theme, cues }: CuesJob, title: string, walk: Walker, say: Say): Promise<Made> {
  if (cues.length === 0) throw new Refused('This run has no cues. B makes one of the moment that is shown.');
  const count = cues.reduce((sum, cue) => sum + stillsOf(cue).length, 0);
  const binder = as === 'pdf' ? pdfBinder(title) : zipBinder(as);
  let made = 0;
  for (const cue of cues) {
    walk.to(cue.event, say);
    const frame = walk.frame();
    for (const { shown } of stillsOf(cue)) {
      made++;
      await binder.add(cuePicture(frame, shown, { ...SIZE, theme }), String(made).padStart(String(count).length, '0'));
      say('Drawing', made, count);
    }
  }
  const note = `${count} ${count === 1 ? 'slide' : 'slides'} from ${cues.length} ${cues.length === 1 ? 'cue' : 'cues'}.`;
  return { file: binder.end(), extension: binder.extension, note };
}

function pdfBinder(title: string): Binder {
  const pdf = new PdfFile(title);
  return {
    extension: '.pdf',
    add(picture) {
      const { canvas, context } = drawn(picture, SCALE);
      pdf.add(context.getImageData(0, 0, canvas.width, canvas.height), SIZE.width, SIZE.height);
    },
    end: () => pdf.end(),
  };
}

function zipBinder(as: 'svg' | 'png'): Binder {
  const zip = new ZipFile();
  return {
    extension: '.zip',
    async add(picture, number) {
      const file = await printPicture(picture, as, SCALE);
      zip.add(`${number}.${as}`, new Uint8Array(await file.arrayBuffer()), as === 'svg');
    },
    end: () => zip.end(),
  };
}
