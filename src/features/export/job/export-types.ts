// Input, progress and result of the export job.
import type { EventNumber, Micros } from '../../../base/index.ts';
import type { Audience } from '../../../core/documents/student-copy.ts';
import type { ExportId } from '../../../core/trace/exports/formats.ts';
import type { LectureFile } from '../../../core/trace/lecture-file.ts';
import type { BoardView, Bookmark } from '../../../core/history/run-annotations.ts';
import type { StepRange } from '../../../core/view/board/shared-steps.ts';
import type { VideoFormat } from '../model/video-timing.ts';
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';
import type { ImageTheme } from '../../../core/view/drawing/colors.ts';
import type { LogViewport } from '../../../core/view/project-log.ts';
import type { DiagramExtent, DiagramSelection } from '../../../core/view/row-diagram/model.ts';
import type { PositionInEvent } from '../../../core/view/board/step.ts';

/** Each bound is the number of events executed so far. */
export interface EventRange {
  readonly from: EventNumber;
  readonly to: EventNumber;
}

interface ExportImageStyle {
  readonly theme: ImageTheme;
  /** Whether to draw the log next to the cluster. */
  readonly showsLog: boolean;
}

/** `tikz` is LaTeX source. */
export type ImageFileFormat = 'svg' | 'png' | 'pdf' | 'tikz';

/** Converts an image that the page has already drawn to a file. */
export interface ImageExportJob {
  readonly kind: 'image';
  readonly as: ImageFileFormat;
  /** PNG only: output pixels per unit of the image. */
  readonly scale: number;
  /** Only PDF and TikZ can have more than one. */
  readonly pages: readonly VectorImage[];
  /** File name suffix, appended to the run's name. */
  readonly name: string;
}

/** Asks for the space-time diagram of the current branch of the trace `text`, up to a step of event `to`. */
export interface DiagramRequest extends DiagramExtent {
  readonly text: string;
  readonly to: EventNumber;
  readonly position?: PositionInEvent;
}

export interface MessagePicturesJob extends ExportImageStyle, EventRange {
  readonly kind: 'messages';
  readonly as: 'svg' | 'png';
  readonly scale: number;
  /** `arrive`: one image per delivered message. `all`: one per event that sends, delivers or loses a message. */
  readonly messages: 'arrive' | 'all';
}

/** The pauses of a lecture: its bookmarks alone, or the steps of a range with the bookmarks in `stops` attached. */
export type LectureSource = ({ readonly bookmarks: readonly Bookmark[] } | (StepRange & { readonly stops?: readonly Bookmark[] })) & {
  /** The slots that every pause shows. By default, they follow the steps. */
  readonly slots?: LogViewport | null;
  /** The view of pauses whose bookmark names none. The default is the cluster and the log. */
  readonly view?: BoardView;
};

/** `svg` and `png` give a ZIP of images, and `pptx` a PowerPoint file. */
export type SlidesFormat = 'pdf' | 'pptx' | 'svg' | 'png';

export interface SlidesOptions {
  readonly as: SlidesFormat;
  readonly theme: ImageTheme;
  /** For students, the slides have no answers. */
  readonly audience: Audience;
  /** Makes a PowerPoint file a teacher copy, which has the private notes of the bookmarks as speaker notes. */
  readonly hasSpeakerNotes?: boolean;
  /** Leaves out the texts and the title slides. It does not apply to PowerPoint, whose texts are separate from the board anyway. */
  readonly isBoardOnly?: boolean;
}

/** Exports one slide per bookmark or step of the request's trace, plus one per answer to a question. */
export interface LectureSlidesJob extends SlidesOptions {
  readonly kind: 'slides';
  readonly source: LectureSource;
  /** Replaces the title in the footer of the last slide, to say that the lecture goes on. */
  readonly endNote?: string;
}

/** Exports a lecture with several parts as one deck. Without answers, each part stops at its first question. */
export interface DeckJob extends SlidesOptions {
  readonly kind: 'deck';
  readonly lecture: LectureFile;
  /** The view of steps whose bookmark names none. The default is the view in which each part opens. */
  readonly view?: BoardView;
}

export interface VideoExportJob extends ExportImageStyle, EventRange {
  readonly kind: 'video';
  readonly as: VideoFormat;
  /** If set, the video pauses at each bookmark or step for reading. Otherwise it covers events `from` to `to`. */
  readonly source?: LectureSource;
  /** For students, the video does not show the answers of `source`. The default is the teacher. */
  readonly audience?: Audience;
  /** Virtual seconds per second of video. */
  readonly speed: number;
  readonly fps: number;
  /** Video width in pixels. The height is derived from it. */
  readonly width: number;
}

/** Exports the run up to `to` in another tool's text format, starting at `from` if the format allows. */
export interface TextExportJob extends EventRange {
  readonly kind: 'text';
  readonly format: ExportId;
  /** The virtual time interval that each row of a metrics export covers. */
  readonly rowIntervalMicros: Micros;
  /** The events of a Mermaid diagram. The default is all of them. */
  readonly selection?: DiagramSelection;
}

interface LessonExportJob {
  readonly kind: 'lesson';
  /** Each step of the range becomes a lesson step. Without a range, the selected steps do. */
  readonly range: StepRange | null;
}

export type ExportJob = ImageExportJob | MessagePicturesJob | LectureSlidesJob | DeckJob | VideoExportJob | TextExportJob | LessonExportJob;

/** A font loaded by the page, needed for raster images. */
export interface FontSource {
  readonly family: string;
  readonly weight: string;
  readonly address: string;
}

export interface ExportRequest {
  readonly title: string;
  /** The run as trace text, or '' if the job does not need it. */
  readonly trace: string;
  readonly job: ExportJob;
  readonly fonts: readonly FontSource[];
}

export interface ExportProgress {
  /** The current phase, such as `Drawing`. */
  readonly phase: string;
  readonly done: number;
  readonly total: number;
}

export interface ExportedFile {
  readonly file: Blob;
  readonly extension: string;
  /** A note for the user about the file, or ''. */
  readonly note: string;
}

export interface ExportResult extends Omit<ExportedFile, 'extension'> {
  readonly name: string;
}

export interface VideoFrameEncoder {
  /** Appends the current canvas contents, shown for `seconds`. */
  add(seconds: number): Promise<void>;
  end(): Promise<Blob>;
}
