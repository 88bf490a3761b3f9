// Finds the page and the section that an address such as `runs/branches` names.
import { GUIDE_PAGES, parseReferencePages, type GuidePage, type GuideSection } from './guide-pages.ts';
import { MOVED_SECTIONS } from './moved-sections.ts';

interface GuideTarget {
  readonly page: GuidePage;
  readonly section: GuideSection;
  /** False for an unknown address, which leads to the top of its page or of the first page. */
  readonly isKnown: boolean;
}

const PAGES: readonly GuidePage[] = [...GUIDE_PAGES, ...parseReferencePages()];

export function resolveGuideAddress(address: string): GuideTarget {
  const [id, anchor = ''] = (MOVED_SECTIONS.get(address) ?? address).split('/');
  const page = PAGES.find((other) => other.id === id) ?? PAGES[0]!;
  const section = page.sections.find((other) => anchor === '' || other.anchor === anchor);
  return { page, section: section ?? page.sections[0]!, isKnown: page.id === id && section !== undefined };
}
