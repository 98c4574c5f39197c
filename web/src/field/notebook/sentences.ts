import type { Schemas } from '@/api/served'
import { asked, isFinding, type Asked, type FormAnswer, type FormDefinition, type FormQuestion } from '@/ui/answers'
import { ended, isClean, statement } from '@/ui/findings'
import { minuteText, numberText, paperDate, type Instant } from '@/ui/format'
import type { Job } from '../tasks/pack'
import { gauged, gaugeText, made, shownUnit } from './gauge'
import { listed, mediumWords, type Content, type Exhibit, type Visit } from './notes'

/** The parts of the record that answers write, in its order. */
export const parts = [
  ['production', '建设和生产情况'], ['permits', '环保手续'], ['treatment', '产污和治污设施运行情况'], ['violation', '违法情况'], ['sampling', '采样及拍摄情况'],
  ['measures', '现场措施'], ['other', '其他'],
] as const

export type Part = typeof parts[number][0]

/** 2026年11月23日14时5分 */
export const clockText = (at: Instant) => `${paperDate(at)}${timeText(at)}`

export function timeText(at: Instant) {
  const [hour, minute] = minuteText(at).slice(11).split(':').map(Number)
  return `${hour}时${minute}分`
}

/** What the monitor said beside a reading, with the monitor's own time. */
export function monitorText({ at, value, converted, flag }: Schemas['SiteDataMoment'], unit: string) {
  const amount = (one: number) => `${numberText(one, 2)} ${shownUnit(unit)}`.trim()
  return `${timeText(at)}自动监测实测 ${amount(value)}${converted === null ? '' : `，折算 ${amount(converted)}`}${flag === 'N' ? '' : `（标记 ${flag}）`}。`
}

export { ended }

/** What a photo taken at a question proves, until the officer says better. */
export const provedBy = (question: FormQuestion, answer: FormAnswer | undefined) =>
  (answer && isFinding({ question, answer }) && statement(question, answer)) || `“${question.question}”一项的现场情况`

/** A corrected answer takes along the caption that it had written; undefined where the caption stays, as the officer's own does. */
export function recaptioned(question: FormQuestion, exhibit: Exhibit, was: FormAnswer | undefined, is: FormAnswer | undefined) {
  const { fileId, subject, proves, place, left } = exhibit
  return proves === provedBy(question, was) && proves !== provedBy(question, is) ? { fileId, subject, proves: provedBy(question, is), place, left } : undefined
}

/** The part in which the statement of an answer stands; undefined where it stands only in the annexed list or among the measurements. */
export function partOf({ question, answer }: Asked, { measurements }: Content): Part | undefined {
  if (isFinding({ question, answer })) return question.says && question.violationCodes.length === 0 ? question.says.part : 'violation'
  return !answer?.answer || answer.answer === 'na' || measurements.some(one => one.gauging?.itemId === question.id) ? undefined : question.says?.part
}

/** One sentence for all questions of a part at which nothing was found. The annexed list names them. */
function cleanText(clean: readonly Asked[]) {
  const groups = clean.map(one => one.question.group)
  const counted = [...new Set(groups)].map(group => `${group && `“${group}”中`}的${groups.filter(one => one === group).length}项`)
  return counted.length > 0 ? `所附清单${counted.join('、')}，未发现问题。` : ''
}

/** What answers, measurements and exhibits write into each part. */
export function drafted(job: Job, form: FormDefinition | undefined, visit: Visit): Record<Part, string> {
  const { content } = visit
  const said: Record<Part, string> = { production: '', permits: job.known.permits ?? '', treatment: '', violation: '', sampling: '', measures: '', other: '' }
  const questions = form ? asked(form, content.answers) : []
  for (const one of questions) {
    const part = partOf(one, content)
    if (part) said[part] += statement(one.question, one.answer!)
  }
  for (const [part] of parts) said[part] += cleanText(questions.filter(one => isClean(one) && one.question.says?.part === part))
  for (const one of made(content.measurements)) said[gauged(job, one).over ? 'violation' : 'sampling'] += `${timeText(one.at)}，${gaugeText(job, one)}`
  if (content.found === false) [said.other, said.violation] = [said.other + said.violation, '未发现违法行为。']

  // An answer may tell of samples that others took, such as the monitoring station.
  const toldOfSamples = questions.some(({ question, answer }) => question.answerType === 'text' && question.evidence.includes('sample') && answer?.answer)
  said.sampling += content.samples?.length ? `采样 ${content.samples.length} 份，样品编号附后。` : toldOfSamples ? '本笔录未登记样品。' : '未采样。'
  const counts = (['photo', 'film', 'sound', 'paper'] as const).map(medium => [medium, listed(visit).filter(one => one.medium === medium).length] as const)
  const taken = counts.filter(([, count]) => count > 0).map(([medium, count]) => `${mediumWords[medium]} ${count} 份`)
  said.sampling += taken.length > 0 ? `取得${taken.join('、')}，目录附后。` : '未拍摄。'
  for (const one of content.putRight ?? []) said.measures += `${timeText(one.at)}，被检查人当场改正：${ended(one.what)}`
  return said
}

/** The content with its parts as they read now: what the officer rewrote stays, the rest follows the answers. */
export const completed = (content: Content, draft: Record<Part, string>): Content =>
  ({
    ...content,
    ...Object.fromEntries(parts.filter(([part]) => content.drafted?.[part] === undefined).map(([part]) => [part, draft[part]])),
    measurements: made(content.measurements),
  })

/** A text in sentences, each with whether it is the officer's own rather than written by an answer. */
export const marked = (text: string, draft: string | undefined) =>
  (text.match(/[^。！？\n]+[。！？]?|[。！？\n]/g) ?? []).map(piece => ({ piece, own: draft !== undefined && !draft.includes(piece.trim()) }))

/** Who refused is no signer. */
export function signersText({ signatures }: Visit) {
  const refused = signatures.filter(one => one.reason).length
  return `${signatures.length - refused} 人签字${refused ? `，${refused} 人拒签` : ''}`
}
