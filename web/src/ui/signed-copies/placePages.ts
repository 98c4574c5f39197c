/** What was read on a scanned page. */
export interface PageMarks {
  /** The digest in its check code, if that was read. */
  code?: string
  /** Its text, row by row. */
  rows: readonly string[]
}

export interface KnownPaper { paperId: string, title: string, number?: string | null, checkCode: string }

/** A check code corrects its own errors and has 128 bits, so it is right or unread. A heading can be misread, so a person has to compare it. */
export interface Placement { paperId?: string, by?: 'code' | 'heading' }

const rowsOfHeading = 3
const rowsOfTitle = 8
const pageCount = /第(\d+)页.?共(\d+)页/
const writtenNumber = /([\p{Script=Han}A-Z]+)[〔[【(（](\d{4})[〕\]】)）](\d+)号/u

// Recognition confuses the kinds of brackets.
const simplify = (text: string) => text.normalize('NFKC').replace(/[\s〔〕[\]【】()]/g, '')

/** What a printed code names: a paper by its digest, with or without the public address, or a loose sheet such as a blank receipt. */
export const readCode = (text: string) => (/\/public\/paper\?d=([0-9a-f]{32})/.exec(text) ?? /^QJ:L:([0-9a-z-]{1,80})$/.exec(text))?.[1]

/** The running head of a page: the paper's number or title, the page's own number, and the number of pages. */
export function readHeading({ rows }: PageMarks) {
  for (const row of rows.slice(0, rowsOfHeading).map(simplify)) {
    const found = pageCount.exec(row)
    if (found) return { name: row.slice(0, found.index), page: Number(found[1]), of: Number(found[2]) }
  }
  return undefined
}

/** The number at the top of a page as the register writes it, by which a paper of another matter is looked up. */
export function readNumber({ rows }: PageMarks) {
  const found = writtenNumber.exec(rows.slice(0, rowsOfHeading).map(row => row.replace(/\s/g, '')).join('\n'))
  return found ? `${found[1]}〔${found[2]}〕${found[3]}号` : undefined
}

function findByHeading(page: PageMarks, papers: readonly KnownPaper[], previousId?: string) {
  const heading = readHeading(page)
  const top = page.rows.slice(0, rowsOfTitle).map(simplify)
  // A bureau's own template may have no running head, but its first page has the number on a line of its own.
  const named = papers.filter(({ number, title }) => (heading ? heading.name.endsWith(simplify(number ?? title)) : number && top.includes(simplify(number))))
  if (named.length <= 1) return named.at(0)
  // Several papers can bear the number of their case. Only the first page says which one it is.
  const fitting = named.filter(paper => (heading && heading.page > 1 ? paper.paperId === previousId : top.includes(simplify(paper.title))))
  return fitting.length === 1 ? fitting[0] : undefined
}

/** Proposes a paper for each page. A page whose code names no known paper stays unplaced whatever its heading says, because it is of another issue. */
export function placePages(pages: readonly PageMarks[], papers: readonly KnownPaper[]): Placement[] {
  const placements: Placement[] = []
  for (const page of pages) {
    const coded = papers.filter(paper => paper.checkCode === page.code)
    const paper = page.code ? coded.length === 1 && coded[0] : findByHeading(page, papers, placements.at(-1)?.paperId)
    placements.push(paper ? { paperId: paper.paperId, by: page.code ? 'code' : 'heading' } : {})
  }
  return placements
}

/** The pages of one paper in their printed order where every page's number was read, and else as they were scanned. */
export function orderPages<Page extends PageMarks>(pages: readonly Page[]): Page[] {
  const sorted = [...pages].sort((one, other) => (readHeading(one)?.page ?? 0) - (readHeading(other)?.page ?? 0))
  return sorted.every((page, at) => readHeading(page)?.page === at + 1) ? sorted : [...pages]
}

/** What the running heads say against the pages of one paper; empty if nothing. */
export function doubtPages(pages: readonly PageMarks[]) {
  const headings = pages.flatMap(page => readHeading(page) ?? [])
  const other = headings.find(heading => heading.of !== pages.length)
  if (other) return `页眉标注共 ${other.of} 页，现有 ${pages.length} 页，请核对是否漏页或多页。`
  return new Set(headings.map(heading => heading.page)).size < headings.length ? '有页码重复的页面，请核对。' : ''
}
