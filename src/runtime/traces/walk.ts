// Replays a run for image exports: seeks forward to an event, then steps event by event. Reports progress because a seek can take a long
// time.
import { assert } from '../../base/assert.ts';
import type { EventNumber, Micros } from '../../base/units.ts';
import type { Say, Source, Walker } from '../engines/engine.ts';
import { Moment } from '../../core/history/moment.ts';
import type { AnyRecord } from '../../core/sim/events.ts';
import type { Course } from '../../core/trace/exports/executed.ts';
import type { DescribedEvent } from '../../core/narration/described.ts';
import type { Frame } from '../../core/view/frame.ts';
import { projectFrame } from '../../core/view/project-frame.ts';
import { Refused } from '../host/refused.ts';
import { inWords } from '../host/words.ts';
import { openSource } from './opened.ts';

/** Maximum log slots shown in an image. */
const SLOTS = 16;
const SAY_EVERY = 500;
const BEGINNING = 'Nothing has happened yet.';

export function walk(source: Source): Walker {
  const { title, course } = openSource(source);
  return new Walk(title, course);
}

class Walk implements Walker {
  readonly title: string;
  readonly course: Course;
  readonly moment: Moment;

  constructor(title: string, course: Course, moment = Moment.first(course.header)) {
    this.title = title;
    this.course = course;
    this.moment = moment;
  }

  get event(): EventNumber {
    return this.moment.event;
  }

  get at(): Micros {
    return this.moment.at;
  }

  get end(): EventNumber {
    return this.course.events;
  }

  to(event: EventNumber, say: Say): void {
    assert(event >= this.event, 'a walk goes on, never back', { event, at: this.event });
    while (this.event < event) {
      if (this.event % SAY_EVERY === 0) say('Executing the run again', this.event, event);
      if (this.on() === null) throw new Refused(`The run ends at event ${this.event}; expected it to go on to event ${event}.`);
    }
  }

  on(): AnyRecord | null {
    return this.moment.step(this.course.journal);
  }

  said(): DescribedEvent | null {
    const { moment } = this;
    return moment.record === null ? null : inWords(moment.record, moment);
  }

  nextAt(): Micros | null {
    return this.moment.nextAt(this.course.journal);
  }

  frame(): Frame {
    const { world, checks, violation } = this.moment;
    const sentence = this.said()?.text ?? BEGINNING;
    return { ...projectFrame(world, { firstSlot: null, slots: SLOTS }, checks, sentence, { violation }), nextAt: this.nextAt() };
  }

  fork(): Walker {
    return new Walk(this.title, this.course, this.moment.clone());
  }
}
