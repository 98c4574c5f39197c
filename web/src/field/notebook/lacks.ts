import { isDoubled } from '@/features/matters/samples/sampling'
import { answerText, asked, evidenceWords, isFinding, undetected, wrong, type Asked, type FormAnswer, type FormQuestion } from '@/ui/answers'
import { isWrongCode } from '@/ui/creditCode'
import { emptyBlanks } from '@/ui/findings'
import { dateText, toMillis } from '@/ui/format'
import { isMistypedPhone } from '@/ui/phone'
import { numberOf, suspectReadings } from './gauge'
import { listed, type Content } from './notes'
import { completed, drafted, parts } from './sentences'
import type { Source } from './sheet'

/** Something that the record needs before it is read, and the sub-page of the visit where it is entered. The server repeats these checks. */
export interface Lack { page: string, text: string }

/** GB 11643: whether the text has the format of a citizen's identity number but a wrong check digit. */
export function isMistyped(identity: string) {
  if (!/^\d{17}[\dX]$/.test(identity)) return false
  return '10X98765432'[[...identity.slice(0, 17)].reduce((sum, digit, at) => sum + Number(digit) * (2 ** (17 - at) % 11), 0) % 11] !== identity[17]
}

export function lacksOfAnswer(question: FormQuestion, given: FormAnswer | undefined, pictured: boolean, all: readonly Asked[] = []): string[] {
  const answer = given?.answer.trim() ?? ''
  if (question.answerType === 'photo') return question.key && !pictured ? ['暂无照片'] : []
  if (!answer) return question.key ? ['必答'] : []
  const why = wrong({ question, answer: given }, all)
  if (why) return [why.replace(/。$/, '')]
  if (!isFinding({ question, answer: given })) return []
  const answerPhrase = `答为${answerText(question, answer)}`
  const blanks = emptyBlanks(question, given!)
  const notePrompt = blanks.length > 0 ? `请填写${blanks.join('、')}` : `${answerPhrase}，请填写所见`
  return [...given!.note.trim() ? [] : [notePrompt], ...question.evidenceOnNo && !pictured ? [`${answerPhrase}，请拍照或录像`] : []]
}

/** A warning shown beside a permit's expiry date that has passed; empty for any other answer. */
export const lapsedText = ({ question, answer }: Asked, now: number) =>
  question.answerType === 'day' && question.question.includes('有效期') && (answer?.answer || '9') < dateText(now)
    ? '该日期已过。请核对，并检查前面是否持有有效许可证的回答。' : ''

export const isPictured = ({ visit }: Pick<Source, 'visit'>, itemId: string) =>
  listed(visit).some(one => one.itemId === itemId && (one.medium === 'photo' || one.medium === 'film'))

function lacksAtDoor({ visit, colleague, setting }: Source, c: Content) {
  const present = visit.colleague && (visit.colleague.code ?? listed(visit).some(one => one.fileId === visit.colleague!.fileId))
  return [
    !present && `确认${colleague.name}到场`, !c.certificateShownAt && '出示执法证件', !c.rightsReadAt && '告知权利义务',
    c.partyConfirmed === null && '记录对方是否确认', c.partyConfirmed === false && !c.confirmationNote.trim() && '填写对方未确认的情况',
    !c.withdrawalOfferedAt && '询问是否申请回避', c.withdrawalAsked && !c.withdrawalNote.trim() && '填写回避申请和处理情况',
    !c.place.trim() && '填写检查地点', !c.partyName.trim() && '填写被检查人', !c.siteContact.trim() && '填写现场负责人', !c.siteContactDuty.trim() && '填写现场负责人的职务',
    (!!visit.sighted || c.creditCode !== setting.job.known.creditCode) && isWrongCode(c.creditCode) && '信用代码不正确，请对照营业执照',
    [c.siteContactIdentity, c.partyIdentity ?? ''].some(isMistyped) && '身份证号码不正确，请对照证件', isMistypedPhone(c.siteContactPhone) && '电话位数不正确',
  ]
}

function lacksOfTalk(talk: Content['interviews'][number]) {
  return [
    !talk.person.trim() && '填写被询问人', isMistyped(talk.identity) && '身份证号码不正确', !talk.rightsTold && '告知权利义务', !talk.to && '询问尚未结束',
    (talk.rows.length === 0 || talk.rows.some(row => !row.asked.trim() || !row.answered.trim())) && '问答不全',
  ]
}

/** Whether a step at the door has a time in the future, because the phone's clock was ahead and has since been corrected. */
export const isAhead = ({ startedAt, content: c }: Source['visit'], now: number) =>
  [startedAt, c.certificateShownAt, c.rightsReadAt, c.withdrawalOfferedAt, c.noticeHandedAt].some(at => at && toMillis(at) > now + 5000)

export function lacksOf(book: Source, now: number): Lack[] {
  const { visit, form } = book
  const draft = drafted(book.setting.job, form, visit)
  const c = completed(visit.content, draft)
  const toLacks = (page: string, texts: (string | false)[], about = '') => texts.flatMap(text => text ? [{ page, text: about + text }] : [])
  const saysNothingFound = c.found === false || (c.found !== true && c.violation.includes('未发现违法行为'))
  const hasExhibit = (sha256: string) => listed(visit).some(one => one.sha256 === sha256)
  return [
    ...toLacks('door', [isAhead(visit, now) && '记录时间晚于当前时间，请重新亮证和告知', ...lacksAtDoor(book, c)]),
    ...(form ? asked(form, c.answers) : []).flatMap(({ question, answer }, _, all) =>
      toLacks(`groups/${question.id}`, lacksOfAnswer(question, answer, isPictured(book, question.id), all), `${question.question}：`)),
    ...listed(visit).flatMap(one => toLacks(`evidence/${one.fileId}`, [(!one.subject.trim() || !one.proves.trim()) && '填写证据名称和证明内容'])),
    ...c.interviews.flatMap((talk, at) => toLacks(`talks/${at}`, lacksOfTalk(talk), `第 ${at + 1} 份询问：`)),
    ...toLacks('extras', [
      c.measurements.some(one => !one.point || !one.item || (!undetected(one.value) && numberOf(one.value) === undefined)) && '测量须有点位、项目和数值',
      (c.samples ?? []).some(one => !one.bottle || !one.seal || !one.point || !one.factors) && '样品须有编号、封条号、点位和测定项目',
      (c.samples ?? []).some((one, _, all) => isDoubled(one, all)) && '两个样品的编号相同',
      (c.samples ?? []).some(({ details }) => details && details.attendance !== 'nobody' && !details.attended) && '填写采样时的在场人或见证人',
      (c.putRight ?? []).some(one => !one.what || !hasExhibit(one.before) || !hasExhibit(one.after)) && '当场改正须填写改正内容，前后照片须列入笔录',
    ]),
    ...toLacks('facts', [
      c.found === null && !c.awaitsResults && '选择是否发现违法行为',
      !!c.awaitsResults && !c.samples?.length && !c.measurements.length && '未登记样品，请重新选择是否发现违法行为',
      saysNothingFound && !!c.samples?.length && '样品暂无结果，不能认定未发现违法行为',
      saysNothingFound && suspectReadings(book.setting.job, c.measurements).length > 0 && '有读数高于限值或尚未判定，不能认定未发现违法行为',
      ...parts.map(([part, title]) => !c[part].trim() && part !== 'other' && (part !== 'measures' || c.found === true) && `填写${title}`),
      ...parts.map(([part, title]) => c[part].length > 20_000 && `${title}超过 20000 字`),
      ...parts.map(([part, title]) => (c.drafted?.[part] ?? draft[part]) !== draft[part] && `改写“${title}”后答题或证据已变化，请重新核对`),
    ]),
  ]
}

/** The kinds of evidence that a question asks for and the visit has not got, in words. A paper or a screen may be photographed. */
export function evidenceLacking({ visit }: Pick<Source, 'visit'>, question: FormQuestion): string[] {
  const media = new Set(listed(visit).filter(one => one.itemId === question.id).map(one => one.medium))
  const { measurements, samples, interviews } = visit.content
  const hasExhibit = media.has('paper') || media.has('photo')
  const has: Record<string, boolean> = {
    photo: media.has('photo'), video: media.has('film'), copy: hasExhibit, sample: !!samples?.length, interview: interviews.length > 0,
    data: hasExhibit || measurements.some(one => one.gauging?.itemId === question.id),
  }
  return question.evidence.flatMap(kind => has[kind] ? [] : evidenceWords[kind] ?? [])
}
