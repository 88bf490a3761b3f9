// Lists the material that a teacher has published with the site.
import { useEffect } from 'react';
import { CircleCheck, Link } from 'lucide-react';
import { formatFragment, verbatim } from '../../../base/index.ts';
import { ToolButton } from '../../../ui/kit/Button.tsx';
import { ListCard } from '../../../ui/kit/Lists.tsx';
import { Section } from '../../../ui/kit/Panel.tsx';
import { copyShareLink } from '../../../ui/state/share.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { formatLessonFragment } from '../../lessons/state/lesson-links.ts';
import type { CourseItem } from '../model/course.ts';
import { announcedCourse } from '../state/announced-course.ts';
import { loadCourse, openCourseLink, progressIdOf, useCourse } from '../state/course.ts';

export function CourseSection() {
  const { course, error } = useCourse();
  useEffect(() => void (announcedCourse !== null && loadCourse()), []);
  const title = (course ?? announcedCourse)?.title;
  if (title === undefined) return null;
  const placeholder = course === null ? error || 'Loading the course…' : 'No material has been published yet.';
  return (
    <Section title={verbatim(title)}>
      {!course?.items.length && <p className="kit-sentence">{placeholder}</p>}
      <ol className="kit-stack-tight course-items">
        {course?.items.map((item) => (
          <CourseCard key={item.id} item={item} />
        ))}
      </ol>
    </Section>
  );
}

function CourseCard({ item }: { readonly item: CourseItem }) {
  const { id, kind, title, description } = item;
  const isDone = useUiState((c) => c.lessons[progressIdOf(item)]?.done === true);
  return (
    <ListCard
      title={verbatim(title)}
      description={description}
      status={isDone ? <CircleCheck className="kit-icon path-done" role="img" aria-label="Done" /> : kind}
      onOpen={() => void openCourseLink(id)}
    >
      <ToolButton icon={Link} label={`Copy a link: ${title}`} tooltip="Copy a link" onClick={() => void copyLink(item)} />
    </ListCard>
  );
}

const copyLink = (item: CourseItem): Promise<void> =>
  copyShareLink({
    subject: item.kind.toLowerCase(),
    description: 'The link opens the latest published version.',
    build: async () => ({
      title: item.title,
      fragment: formatFragment({ course: item.id }),
      supportsEmbedMode: item.kind === 'Run',
      page:
        item.kind === 'Lesson'
          ? { trace: '', event: null, fragment: await formatLessonFragment(item.text) }
          : { trace: item.text, event: null, fragment: '' },
    }),
  });
