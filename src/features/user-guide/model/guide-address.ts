// Finds the page and the section that an address such as `runs/branches` names.
import { guidePages, parseReferencePages, type GuidePage, type GuideSection } from './guide-pages.ts';
import { once } from '../../../base/index.ts';

interface GuideTarget {
  readonly page: GuidePage;
  readonly section: GuideSection;
  /** False for an unknown address, which leads to the top of its page or of the first page. */
  readonly isKnown: boolean;
}

const allPages = once((): readonly GuidePage[] => [...guidePages(), ...parseReferencePages()]);

export function resolveGuideAddress(address: string): GuideTarget {
  const [id, anchor = ''] = address.split('/');
  const page = allPages().find((other) => other.id === id) ?? allPages()[0]!;
  const section = page.sections.find((other) => anchor === '' || other.anchor === anchor);
  return { page, section: section ?? page.sections[0]!, isKnown: page.id === id && section !== undefined };
}
