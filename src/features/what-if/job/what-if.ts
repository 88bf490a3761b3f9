// The what-if worker replays a run's actions with different settings, compares the two runs and exports the results. Results depend only on
// the run and the request; the clock only throttles progress reports.
import * as v from 'valibot';
import { ok, refuse, type Result } from '../../../base/result.ts';
import { grouped, type EventNumber } from '../../../base/units.ts';
import { courseOf, type Course } from '../../../core/trace/exports/executed.ts';
import { check } from '../../../core/trace/schema.ts';
import { readTrace, writeTrace } from '../../../core/trace/trace-file.ts';
import { readWanted } from '../model/ask-text.ts';
import type { Story } from '../model/story.ts';
import { MOST_EVENTS, tellStory } from '../model/tell.ts';
import { toScenario } from '../model/to-scenario.ts';
import { whatIf, type Answer, type Progress } from '../model/what-if.ts';
import { fileName } from '../../../runtime/host/file-name.ts';
import { tracedRun } from '../../../runtime/host/follow-trace.ts';
import { SerialQueue } from '../../../runtime/host/serial-queue.ts';
import { Track } from '../../../runtime/host/track.ts';
import { storyFrame, whatIfFrame } from './what-if-frame.ts';
import { momentOf } from './what-if-moment.ts';
import type { FromWhatIf, ToWhatIf } from './what-if-protocol.ts';
import type { Beside, BesideDeps } from '../../../runtime/jobs/serve-beside.ts';

const TELL_EVERY_MILLIS = 150;
const SAYS: Readonly<Record<Progress['part'], string>> = {
  retelling: 'The other cluster runs the story',
  following: 'Both runs are followed to their end',
};

const time = v.pipe(v.number(), v.finite(), v.minValue(0));
const requestSchema = v.variant('type', [
  v.object({
    type: v.literal('tell'),
    trace: v.pipe(v.string(), v.maxLength(100_000_000)),
    branch: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
  }),
  v.object({ type: v.literal('compare'), wanted: v.string() }),
  v.object({ type: v.literal('show'), at: time }),
  v.object({ type: v.literal('step'), from: time, direction: v.picklist([1, -1]) }),
  v.object({ type: v.literal('write'), what: v.picklist(['trace', 'scenario']) }),
]) as v.GenericSchema<unknown, ToWhatIf>;

export function makeWhatIf(deps: BesideDeps<FromWhatIf>): Beside {
  const queue = new SerialQueue(deps);
  const teller = new Teller(deps);
  return {
    receive: (message) => {
      const request = check(requestSchema, 'The question', message);
      if (!request.ok) return deps.post({ type: 'refused', about: 'compare', error: request.error });
      queue
        .run(() => teller.answer(request.value))
        .then((result) => deps.post(result.ok ? result.value : { type: 'refused', about: request.value.type, error: result.error }))
        .catch(deps.failed);
    },
  };
}

interface Told {
  readonly title: string;
  readonly course: Course;
  readonly story: Story;
}

/** Holds the loaded script and the latest comparison. Handles one request at a time. */
class Teller {
  private readonly deps: BesideDeps<FromWhatIf>;
  private told: Told | null = null;
  private compared: Answer | null = null;
  private saidAt: number;

  constructor(deps: BesideDeps<FromWhatIf>) {
    this.deps = deps;
    this.saidAt = deps.now();
  }

  async answer(request: ToWhatIf): Promise<Result<FromWhatIf>> {
    const { told, compared } = this;
    if (request.type === 'tell') return this.tell(request);
    if (told === null) return refuse('Nothing has been told yet; expected a run first.');
    if (request.type === 'compare') return this.compare(told, request.wanted);
    if (request.type === 'write' && request.what === 'scenario') return writeScenario(told);
    if (compared === null) return refuse('There is nothing to show yet; expected a comparison first.');
    return ok(request.type === 'write' ? writeOther(told, compared) : momentOf(compared, request));
  }

  private async tell({ trace, branch }: Extract<ToWhatIf, { type: 'tell' }>): Promise<Result<FromWhatIf>> {
    const read = readTrace(trace);
    if (!read.ok) return read;
    const course = courseOf(read.value.run, branch);
    if (course.events > MOST_EVENTS)
      return refuse(
        `The run has ${grouped(course.events)} events; a story is told again of runs with up to ${grouped(MOST_EVENTS)}. Begin a shorter run, or go back and act there: a branch ends earlier.`,
      );
    const story = await this.drive(tellStory(course), (events) => ['The run is executed again', events]);
    this.told = { title: read.value.run.title, course, story };
    return ok({ type: 'story', story: storyFrame(story) });
  }

  private async compare({ course, story }: Told, wanted: string): Promise<Result<FromWhatIf>> {
    const asked = readWanted(wanted);
    if (!asked.ok) return asked;
    const tracks = [new Track(), new Track()] as const;
    const events = Math.min(course.events, asked.value.to ?? Infinity);
    const told = { course: { ...course, events }, story: story.filter((s) => s.event < events) };
    const work = whatIf({ ...asked.value, ...told, observers: tracks });
    const answer = await this.drive(work, (p) => [SAYS[p.part], p.events]);
    if (!answer.ok) return answer;
    this.compared = answer.value;
    return ok({ type: 'ready', frame: whatIfFrame(answer.value, asked.value.from, tracks) });
  }

  private drive<Y, T>(work: Generator<Y, T>, say: (piece: Y) => readonly [string, EventNumber]): Promise<T> {
    return new SerialQueue(this.deps).drive(work, (piece) => {
      if (this.deps.now() - this.saidAt < TELL_EVERY_MILLIS) return;
      this.saidAt = this.deps.now();
      const [says, events] = say(piece);
      this.deps.post({ type: 'progress', says, events });
    });
  }
}

function writeScenario({ title, course, story }: Told): Result<FromWhatIf> {
  const text = toScenario(course, story, title);
  return text.ok ? ok({ type: 'written', what: 'scenario', name: `${fileName(title)}.txt`, text: text.value }) : text;
}

/** Exports the alternative run as a standalone trace. */
function writeOther({ title }: Told, { sides }: Answer): FromWhatIf {
  const name = `${title} – what if`;
  const { run, digests } = tracedRun(sides[1].timeline);
  return { type: 'written', what: 'trace', name, text: writeTrace({ ...run, title: name }, digests) };
}
