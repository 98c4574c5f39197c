import type { Schemas } from '@/api/served'

export type Check = Schemas['ReadPaperCheckView']
export type Reading = Schemas['PaperReading']
export type Finding = Schemas['PaperFinding']

/** A finding with its number in the text and in the list, and with the reviewer's assessment. */
export interface Numbered { number: number, finding: Finding, review?: Schemas['FindingReview'] }

export const numbered = (check: Check): Numbered[] =>
  (check.report?.findings ?? []).map((finding, at) => ({ number: at + 1, finding, review: check.reviews.find(review => review.finding === at + 1) }))

export const stands = (one: Numbered) => one.review?.confirmed !== false

/** A run of text, the gravest finding that marks it, and the findings whose marks or gaps end right after it. */
export interface Piece { words: string, marked?: Numbered, ends: Numbered[], gaps: Numbered[] }

/** The paragraphs of a text, each cut where a mark begins or ends. Marks may overlap and may run across paragraphs. */
export function paragraphsOf(text: string, findings: Numbered[]): Piece[][] {
  const marks = findings.flatMap(one => one.finding.marks.map(mark => ({ ...mark, one })))
  const places = [...marks.flatMap(mark => [mark.start, mark.end]), ...findings.flatMap(one => one.finding.gap?.at ?? [])]
  let lineStart = 0
  return text.split('\n').flatMap(line => {
    const [start, end] = [lineStart, lineStart + line.length]
    lineStart = end + 1
    const cuts = [...new Set([start, end, ...places.filter(place => place > start && place < end)])].sort((a, b) => a - b)
    const pieces = cuts.map((cut, at): Piece => ({
      words: text.slice(cuts[at - 1] ?? cut, cut),
      marked: marks.find(mark => mark.start < cut && cut <= mark.end)?.one,
      ends: marks.filter(mark => mark.end === cut).map(mark => mark.one),
      gaps: findings.filter(one => one.finding.gap?.at === cut),
    })).filter(piece => piece.words || piece.ends.length || piece.gaps.length)
    return pieces.some(piece => piece.words.trim() || piece.gaps.length) ? [pieces] : []
  })
}

/** Groups the days of a day count, merging consecutive days off. */
export function daysOf(days: Schemas['DayInCount'][]) {
  const runs: { days: string[], count: number | null, note: string, wrong: boolean }[] = []
  for (const { day, count, note, wrong } of days) {
    const last = runs[runs.length - 1]
    if (last && count === null && last.count === null && last.note === note) last.days.push(day)
    else runs.push({ days: [day], count, note, wrong })
  }
  return runs
}
