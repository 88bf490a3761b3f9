// The user guide: the selected page, next to a list of the pages or, on a phone, below a menu of them.
import { createElement, Fragment, useEffect, useRef, type MouseEvent, type ReactNode } from 'react';
import { truncateText } from '../../../base/index.ts';
import { Select } from '../../../ui/kit/ChoiceControls.tsx';
import { useLayoutMode } from '../../../ui/kit/layout-mode.ts';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { Markup } from '../../../ui/kit/Markup.tsx';
import { resolveGuideAddress } from '../model/guide-address.ts';
import { GUIDE_LINK_PREFIX, guidePages, type GuidePage, type GuideSection } from '../model/guide-pages.ts';
import { openUserGuide, useGuideLocation } from '../state/guide-location.ts';
import './user-guide.css';

/** The dialog's title is an h2, so the page's headings start at h3. */
const HEADING_LEVEL_OFFSET = 2;
const MAX_QUOTED_PATH_LENGTH = 60;

export function UserGuideDialog(): ReactNode {
  const path = useGuideLocation((location) => location.path);
  const { page, section, isKnown } = resolveGuideAddress(path);
  const isStacked = useLayoutMode() === 'phone';
  const listed = guidePages().includes(page) ? guidePages() : [...guidePages(), { ...page, title: `Reference: ${page.title}` }];
  return (
    <Dialog title="User guide" width="full">
      <div className="user-guide" data-stacked={isStacked || undefined} onClick={followGuideLink}>
        {!isKnown && path !== '' && (
          <p className="user-guide-missing" role="alert">
            {`“${truncateText(path, MAX_QUOTED_PATH_LENGTH)}” was not found in the guide. This is the page “${page.title}”.`}
          </p>
        )}
        <nav aria-label="Pages of the user guide">
          {isStacked ? (
            <Select
              label="Page"
              value={page.id}
              options={listed.map(({ id, title }) => ({ value: id, label: title }))}
              onChange={openUserGuide}
            />
          ) : (
            listed.map(({ id, title }) => (
              <a key={id} href={GUIDE_LINK_PREFIX + id} aria-current={id === page.id ? 'page' : undefined}>
                {title}
              </a>
            ))
          )}
        </nav>
        <GuideArticle key={page.id} page={page} target={section} />
      </div>
    </Dialog>
  );
}

function GuideArticle({ page, target }: { readonly page: GuidePage; readonly target: GuideSection }): ReactNode {
  const location = useGuideLocation();
  const isPageTop = target === page.sections[0];
  const heading = useRef<HTMLElement>(null);
  useEffect(() => {
    // Wait until the dialog has recorded where to return focus.
    const frame = requestAnimationFrame(() => {
      heading.current?.focus({ preventScroll: true });
      heading.current?.scrollIntoView({ block: isPageTop ? 'end' : 'start' });
    });
    return () => cancelAnimationFrame(frame);
  }, [location, isPageTop]);
  return (
    <article>
      {page.sections.map((section) => (
        <Fragment key={section.anchor}>
          {createElement(
            `h${Math.min(6, section.level + HEADING_LEVEL_OFFSET)}`,
            { tabIndex: -1, ref: section === target ? heading : undefined },
            section.heading,
          )}
          <Markup nodes={section.body} />
        </Fragment>
      ))}
    </article>
  );
}

/** Follows a link inside the dialog. With a modifier key, the browser opens the link in a new tab as usual. */
function followGuideLink(event: MouseEvent): void {
  const href = (event.target as Element).closest('a')?.getAttribute('href') ?? '';
  if (!href.startsWith(GUIDE_LINK_PREFIX) || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  openUserGuide(href.slice(GUIDE_LINK_PREFIX.length));
}
