import type { Schemas } from '@/api/served'
import { paperDate } from './format'

export type FormDefinition = Schemas['FormDefinition']
export type FormQuestion = Schemas['FormQuestion']
export type FormAnswer = Schemas['FormAnswer']
export type FormCondition = Schemas['FormCondition']
export type FormTest = Schemas['FormTest']
export interface Asked { question: FormQuestion, answer?: FormAnswer }

// The server has the same rules in Qingjian.Judgement/Forms; answers.examples.json tests both.

export const yesNoNa: Record<string, string> = { yes: '是', no: '否', na: '不适用' }
export const evidenceWords: Record<string, string> = { photo: '照片', video: '录像', copy: '复印件', data: '数据', sample: '样品', interview: '询问' }
export const mostEntries = 50

/** The answers that a question offers, each with its word. */
export const choicesOf = (question: FormQuestion): [string, string][] =>
  question.answerType === 'yes_no_na' ? Object.entries(yesNoNa) : (question.choices ?? []).map(word => [word, word])

/** The choices in an answer; multiple choices are stored one per line. */
export const chosen = (answer: string | null | undefined) => (answer ?? '').split('\n').filter(Boolean)

/** The answer after a tap on a choice. In a multiple choice, a second tap deselects the choice. */
export const tapped = (question: FormQuestion, answer: string | undefined, choice: string) => question.answerType === 'several'
  ? question.choices.filter(one => chosen(answer).includes(one) !== (one === choice)).join('\n') : choice

/** The number of entries given as the answer to a repeat question. */
export const entries = (answer: string | undefined) => /^[1-9]\d*$/.test(answer ?? '') && Number(answer) <= mostEntries ? Number(answer) : 0

export const positionOf = ({ longitude, latitude }: { longitude: number, latitude: number }) => `${longitude.toFixed(6)},${latitude.toFixed(6)}`

/** Normalises a typed position: the separator between its two numbers becomes one comma. */
export const typedPosition = (typed: string) => typed.normalize('NFKC').replace(/°/g, '').trim().replace(/[\s,、;]+/, ',')

export const isTime = ({ answerType }: FormQuestion) => ['day', 'time', 'moment'].includes(answerType)

/** Whether only a number will do. Without unit and range the answer names its own unit. */
export const takesNumber = (question: FormQuestion) => question.answerType === 'number' && !!(question.unit || question.range)

const numberIn = (text: string) => /^[+-]?(\d+\.?\d*|\.\d+)$/.test(text) ? Number(text) : NaN

/** The condition under which a question is asked, from either `shownWhen` or `askedWhen`; undefined if it is always asked. */
export function conditionOf({ shownWhen, askedWhen }: FormQuestion): FormCondition | undefined {
  if (!shownWhen) return askedWhen ?? undefined
  return { anyOf: shownWhen.answers.map(value => [{ item: shownWhen.item, comparison: 'equal', value, negated: false, counted: false, other: null }]) }
}

function passesTest({ item, comparison, counted, other, value: fixedValue }: FormTest, findAsked: (id: string) => Asked | undefined) {
  const textOf = (id: string) => findAsked(id)?.answer?.answer.trim() ?? ''
  const [question, answer, value] = [findAsked(item)?.question, textOf(item), other ? textOf(other) : fixedValue]
  if (comparison === 'answered') return answer !== ''
  const fits = (order: number) => ({ equal: order === 0, less: order < 0, atMost: order <= 0, greater: order > 0, atLeast: order >= 0 })[comparison]
  const several = question?.answerType === 'several'
  if (counted) return fits((several ? chosen(answer) : answer).length - numberIn(value))
  if (!question || !answer || !value) return false
  if (isTime(question)) return fits(Number(answer > value) - Number(answer < value))
  if (comparison === 'equal' && !['number', 'repeat'].includes(question.answerType)) return several ? chosen(answer).includes(value) : answer === value
  if (isConcentration(question) && undetected(answer)) return !Number.isNaN(numberIn(value)) && fits(numberIn(value) > 0 ? -1 : 1)
  return fits(numberIn(answer) - numberIn(value))
}

const conditionHolds = ({ anyOf }: FormCondition, findAsked: (id: string) => Asked | undefined) =>
  anyOf.some(tests => tests.every(test => passesTest(test, findAsked) !== test.negated))

function questionForEntry(form: FormDefinition, repeat: FormQuestion, member: FormQuestion, entry: number): FormQuestion {
  const numbered = (id: string) => form.items.some(one => one.id === id && one.repeat === repeat.id) ? `${id}~${entry}` : id
  const renumber = (condition: FormCondition | null | undefined) => condition
    && { anyOf: condition.anyOf.map(tests => tests.map(test => ({ ...test, item: numbered(test.item), other: test.other && numbered(test.other) }))) }
  return {
    ...member, id: numbered(member.id), question: `${repeat.question}（第${entry}项）${member.question}`,
    shownWhen: null, askedWhen: renumber(conditionOf(member)), constraint: renumber(member.constraint),
  }
}

/** The questions to ask, given these answers. A question hidden by another answer is neither asked nor read. The questions of a repeat appear once for each
 * entry. */
export function asked(form: FormDefinition, answers: FormAnswer[]) {
  const findAsked = new Map(answers.map(one => [one.itemId, one]))
  const found = new Map<string, Asked>()
  function ask(question: FormQuestion) {
    const when = conditionOf(question)
    if (!when || conditionHolds(when, id => found.get(id))) found.set(question.id, { question, answer: findAsked.get(question.id) })
  }
  for (const question of form.items.filter(one => !one.repeat)) {
    ask(question)
    const count = question.answerType === 'repeat' ? entries(found.get(question.id)?.answer?.answer.trim()) : 0
    for (let entry = 1; entry <= count; entry++)
      for (const member of form.items.filter(one => one.repeat === question.id)) ask(questionForEntry(form, question, member, entry))
  }
  return [...found.values()]
}

/** Groups consecutive questions that have the same heading. */
export function grouped(all: readonly Asked[]) {
  const groups: Asked[][] = []
  for (const [at, one] of all.entries()) {
    if (all[at - 1]?.question.group === one.question.group) groups[groups.length - 1]!.push(one)
    else groups.push([one])
  }
  return groups
}

/** Whether an answer is a finding, which asks what was seen and points to the causes. */
export function isFinding({ question, answer }: Asked) {
  const text = answer?.answer.trim()
  return !!text && (question.findingWhen ? conditionHolds(question.findingWhen, () => ({ question, answer })) : question.answerType === 'yes_no_na'
    && text === 'no')
}

/** E.g. 0至14的数值. */
export function rangeText({ least, most, whole }: Schemas['FormRange']) {
  const bounds = least === null ? most === null ? '' : `不大于${most}的` : most === null ? `不小于${least}的` : `${least}至${most}的`
  return bounds + (whole ? '整数' : '数值')
}

function isDay(text: string) {
  const [year = 0, month = 0, day = 0] = /^(\d{4})-(\d\d)-(\d\d)$/.exec(text)?.slice(1).map(Number) ?? []
  const leap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
  return year > 0 && day > 0 && day <= ([31, leap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0)
}

const isClock = (text: string) => /^([01]\d|2[0-3]):[0-5]\d$/.test(text)
const isMoment = (text: string) => isDay(text.slice(0, 10)) && text[10] === 'T' && isClock(text.slice(11))

function parseDegrees(text: string) {
  const [, east, north] = /^(-?\d+(?:\.\d+)?),(-?\d+(?:\.\d+)?)$/.exec(text) ?? []
  return east && north && Math.abs(Number(east)) <= 180 && Math.abs(Number(north)) <= 90 ? { east, north } : undefined
}

function numberFault(question: FormQuestion, answer: string) {
  const [{ range, unit }, number] = [question, numberIn(answer)]
  if (!takesNumber(question) || (isConcentration(question) && undetected(answer))) return false
  if (Number.isNaN(number)) return unit ? `请只填数值，单位为${unit}。` : '请只填数值。'
  return !!range && (number < (range.least ?? -Infinity) || number > (range.most ?? Infinity) || (range.whole && !Number.isInteger(number)))
    && (question.constraintMessage ?? `请填写${rangeText(range)}。`)
}

function formatFault(question: FormQuestion, answer: string) {
  const notListed = (some: string[]) => new Set(some.filter(one => question.choices.includes(one))).size < some.length && `请从${question.choices.join('、')}中选择。`
  switch (question.answerType) {
    case 'yes_no_na': return !Object.keys(yesNoNa).includes(answer) && '请答是、否或者不适用。'
    case 'choice': return notListed([answer])
    case 'several': return notListed(chosen(answer))
    case 'number': return numberFault(question, answer)
    case 'day': return !isDay(answer) && '请填写日期。'
    case 'time': return !isClock(answer) && '请填写时刻。'
    case 'moment': return !isMoment(answer) && '请填写日期和时刻。'
    case 'position': return !parseDegrees(answer) && '请先写经度，再写纬度，如109.94,33.87。'
    case 'repeat': return answer !== '0' && !entries(answer) && `请填写0至${mostEntries}的整数。`
    default: return false
  }
}

/** Why the given answer is invalid; undefined if it is valid or missing. `all` are the questions asked with it. */
export function wrong(one: Asked, all: readonly Asked[]) {
  const [{ question }, answer] = [one, one.answer?.answer.trim()]
  if (!answer) return undefined
  const breaksConstraint = question.constraint
    && !conditionHolds(question.constraint, id => id === question.id ? one : all.find(other => other.question.id === id))
  return formatFault(question, answer) || (breaksConstraint ? question.constraintMessage ?? '答案不符合清单的要求，请核对。' : undefined)
}

/** A reading below the detection limit as laboratories write it: 未检出, ND, <0.05 or 0.05L. Undefined for any other; `limit` where it is named. */
export function undetected(typed: string): { limit?: string } | undefined {
  const word = String.raw`(?:N\.?D\.?|B?DL|L|<\s*(?:M?DL|LOD|LOQ)|未检测?[出到]|(?:低于|小于|<)(?:方法)?(?:最低)?检[出测]限)`
  const limit = String.raw`(\d+(?:\.\d+)?)`
  const forms = [
    word, String.raw`(?:<|小于|低于)\s*${limit}`, String.raw`${limit}\s*(?:L|ND|\((?:L|ND|未检出)\))`,
    String.raw`${word}\s*\(\s*(?:(?:方法)?检出限[:为]?)?\s*<?\s*${limit}L?\s*\)`,
  ]
  const found = new RegExp(`^(?:${forms.join('|')})$`, 'i').exec(typed.normalize('NFKC').trim())
  return found ? { limit: found[1] ?? found[2] ?? found[3] } : undefined
}

export const undetectedText = ({ limit }: { limit?: string }, unit: string) => limit ? `未检出（检出限 ${limit}${unit}）` : '未检出'

/** Only a concentration has a detection limit: 5L of anything else are litres. */
export const isConcentration = ({ factor, unit }: FormQuestion) => !!factor || !!unit?.includes('g/')

/** An answer as people read it. */
export function answerText(question: FormQuestion, answer: string) {
  if (question.answerType === 'yes_no_na') return yesNoNa[answer] ?? answer
  if (question.answerType === 'several') return chosen(answer).join('、')
  if (question.answerType === 'repeat') return `共${answer}项`
  const clock = (text: string) => `${Number(text.slice(0, 2))}时${Number(text.slice(3))}分`
  if (question.answerType === 'day' && isDay(answer)) return paperDate(answer)
  if (question.answerType === 'time' && isClock(answer)) return clock(answer)
  if (question.answerType === 'moment' && isMoment(answer)) return paperDate(answer.slice(0, 10)) + clock(answer.slice(11))
  const place = question.answerType === 'position' && parseDegrees(answer)
  if (place) return `${place.east.replace(/^-?/, sign => sign ? '西经' : '东经')}°、${place.north.replace(/^-?/, sign => sign ? '南纬' : '北纬')}°`
  const below = isConcentration(question) && undetected(answer)
  if (below) return undetectedText(below, question.unit ?? '')
  return question.answerType === 'number' ? answer + (question.unit ?? '') : answer
}
