/** A page of the manual as `scripts/manual.ts` reads it from Markdown. */
export interface ManualPage {
  /** The name of the page's file, without `.md`. */
  name: string
  title: string
  parts: Part[]
}

export type Part = string | Element

export interface Element {
  tag: string
  parts: Part[]
  /** Anchor of a heading. */
  id?: string
  /** Target of a link as it was written; address of a picture. */
  to?: string
  /** First number of a list. */
  start?: number
}

/** The page with the contents. */
export const contents = 'README'

const blockTags = /^(p|li|td|th|pre|h\d)$/
export const textOf = (parts: readonly Part[]): string =>
  parts.map(part => (typeof part === 'string' ? part : textOf(part.parts) + (blockTags.test(part.tag) ? ' ' : ''))).join('')

export const elementsOf = (parts: readonly Part[]): Element[] => parts.flatMap(part => (typeof part === 'string' ? [] : [part, ...elementsOf(part.parts)]))

/** The manual page and anchor that a link points to; undefined for a link to anything else. */
export function targetOf(link: string, from: string): { name: string, anchor: string } | undefined {
  const found = /^(?:(?:\.\/|\.\.\/zh\/)?([^/#:]+)\.md)?(?:#(.*))?$/.exec(link)
  return found ? { name: decodeURIComponent(found[1] ?? from), anchor: decodeURIComponent(found[2] ?? '') } : undefined
}

export const pathOf = (name: string, anchor = '') => `/manual${name === contents ? '' : `/${name}`}${anchor && `#${anchor}`}`

/** Sorts the pages: the contents first, then the pages in the order that the contents link to them, then any unlinked pages. */
export function inOrder(pages: readonly ManualPage[]): ManualPage[] {
  const links = elementsOf(pages.find(page => page.name === contents)?.parts ?? []).filter(part => part.tag === 'a')
  const names = [contents, ...links.map(link => targetOf(link.to!, contents)?.name), ...pages.map(page => page.name).sort()]
  return [...pages].sort((one, other) => names.indexOf(one.name) - names.indexOf(other.name))
}

const loggerPages = ['day-monitoring', 'day-contractor', 'readings', 'orders', 'morning', 'links', 'data-flags', 'loggers', 'outages', 'cameras']

/** The manual for a bureau without loggers: omits the logger pages and the entries of the contents that link to them. */
export function withoutLoggers(pages: readonly ManualPage[]): ManualPage[] {
  const linksToLoggers = (part: Element) => elementsOf(part.parts).some(one => one.tag === 'a' && loggerPages.includes(targetOf(one.to!, contents)?.name ?? ''))
  const prune = (parts: readonly Part[]): Part[] =>
    parts.flatMap((part): Part[] =>
      (typeof part === 'string' ? [part] : part.tag === 'li' && linksToLoggers(part) ? [] : [{ ...part, parts: prune(part.parts) }]))
  return pages.filter(page => !loggerPages.includes(page.name)).map(page => (page.name === contents ? { ...page, parts: prune(page.parts) } : page))
}

export interface Hit { path: string, page: string, heading: string, before: string, found: string, after: string }

/** Finds the sections containing every word. Those with the first word in their heading rank first, the contents last. Words match as substrings, since Chinese
 * has no spaces. */
export function search(pages: readonly ManualPage[], query: string): Hit[] {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean)
  const firstWord = words[0]
  if (!firstWord) return []
  const hits = pages.flatMap(page => sectionsOf(page).flatMap(({ heading, anchor, text }) => {
    if (!words.every(word => `${heading} ${text}`.toLowerCase().includes(word))) return []
    const at = text.toLowerCase().indexOf(firstWord)
    const [from, to] = at < 0 ? [0, 0] : [at, at + firstWord.length]
    const before = (from > 30 ? '…' : '') + text.slice(Math.max(0, from - 30), from)
    const after = text.slice(to, to + 70) + (text.length > to + 70 ? '…' : '')
    return [{ path: pathOf(page.name, anchor), page: page.title, heading, before, found: text.slice(from, to), after }]
  }))
  const rankOf = (hit: Hit) => Number(hit.heading.toLowerCase().includes(firstWord)) - Number(hit.path.split('#')[0] === pathOf(contents)) / 2
  return hits.sort((one, other) => rankOf(other) - rankOf(one))
}

function sectionsOf(page: ManualPage) {
  const sections: { heading: string, anchor: string, text: string }[] = []
  for (const part of page.parts) {
    if (typeof part !== 'string' && part.id !== undefined) sections.push({ heading: textOf(part.parts), anchor: part.id, text: '' })
    else if (sections.length) sections[sections.length - 1]!.text += textOf([part])
  }
  return sections
}
