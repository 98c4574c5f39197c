import type { Schemas } from '@/api/served'
import { answerText, isFinding, type Asked, type FormAnswer, type FormQuestion } from './answers'

// What an answer says in a record. The phone and the office pages word it by the same rules.

export type Wording = Schemas['FormWording']

/** A change of an answer, computed from the answer as it stands when the change is applied. */
export type Change = (before: FormAnswer) => Partial<FormAnswer>

export const ended = (text: string) => /[。！？]$/.test(text.trim()) || !text.trim() ? text.trim() : `${text.trim()}。`

const blankPattern = /\{[^{}\s]{1,12}\}/g
const isFindingAnswer = (question: FormQuestion, answer: string) => isFinding({ question, answer: { itemId: question.id, answer, note: '' } })

/** Whichever of 是 and 否 means that nothing is wrong; undefined if the question does not ask whether something is wrong. */
export function cleanAnswer(question: FormQuestion) {
  if (question.answerType !== 'yes_no_na' || isFindingAnswer(question, 'yes') === isFindingAnswer(question, 'no')) return undefined
  return isFindingAnswer(question, 'no') ? 'yes' : 'no'
}

export const isClean = ({ question, answer }: Asked) => !!answer && answer.answer === cleanAnswer(question)

/** The questions that 未发现问题 answers. */
export const openChecks = (some: readonly Asked[]) => some.filter(one => !one.answer?.answer && cleanAnswer(one.question))

/** 未发现问题 for one question of a group. An answer that was given meanwhile stays. */
export const nothingFound = (question: FormQuestion): Change => before => before.answer ? {} : { answer: cleanAnswer(question) ?? '', together: true }

/** The words on the button that answers the open questions of a group. */
export const nothingFoundText = (group: readonly Asked[]) =>
  group.some(one => one.answer?.answer && (cleanAnswer(one.question) || isFinding(one))) ? `其余 ${openChecks(group).length} 项未发现问题` : '本组未发现问题'

/** The answer as displayed. An answer given for a whole group claims less than 是, so it reads 未发现问题. */
export const saidText = (one: Asked) => one.answer?.together && isClean(one) ? '未发现问题' : answerText(one.question, one.answer?.answer ?? '')

/** The facts offered after an answer. A checklist's sentence for 是 or 否 may say more than was asked, so it is offered as a fact too, unless it only repeats the
 * question or describes a finding as “this or that”. */
export function factsOffered(question: FormQuestion, answer: string): Schemas['FormFact'][] {
  const finding = isFindingAnswer(question, answer)
  if (finding && question.facts?.length) return question.facts
  const sentence = cleanAnswer(question) && (answer === 'yes' || answer === 'no') ? question.says?.[answer] : undefined
  if (!sentence || (finding ? sentence.includes('或') : sentence === ended(question.question.replace('是否', '')))) return []
  return [{ label: sentence, sentence }]
}

const chosenFacts = (question: FormQuestion, answer: string, { facts }: Wording) => factsOffered(question, answer).filter(one => facts.includes(one.label))

/** The blanks of the chosen facts, each name once, with what was filled in. */
export function blanksOf(question: FormQuestion, answer: string, wording: Wording) {
  const names = chosenFacts(question, answer, wording).flatMap(one => one.sentence.match(blankPattern) ?? []).map(name => name.slice(1, -1))
  const filled = new Map(Object.entries(wording.blanks))
  return [...new Set(names)].map(name => ({ name, text: filled.get(name) ?? '' }))
}

/** The chosen sentences and the officer's own words. A blank that is still empty shows its name. */
export function wordingText(question: FormQuestion, answer: string, wording: Wording) {
  const filled = new Map(blanksOf(question, answer, wording).map(({ name, text }) => [`{${name}}`, text.trim() || `〔${name}〕`]))
  return chosenFacts(question, answer, wording).map(one => ended(one.sentence.replace(blankPattern, name => filled.get(name)!))).join('') + wording.own
}

// A sentence with an empty blank is not a note yet, so no record can be sealed with it.
const noteOf = (question: FormQuestion, answer: string, wording: Wording) =>
  blanksOf(question, answer, wording).every(one => one.text.trim()) ? wordingText(question, answer, wording) : ''

/** The wording from which the note was built. A note written in another way counts entirely as the officer's own words. */
export const wordingOf = (question: FormQuestion, { answer, note, wording }: FormAnswer): Wording =>
  wording && noteOf(question, answer, wording) === note ? wording : { facts: [], blanks: {}, own: note }

export const emptyBlanks = (question: FormQuestion, given: FormAnswer) =>
  blanksOf(question, given.answer, wordingOf(question, given)).filter(one => !one.text.trim()).map(one => one.name)

function wordingFields(question: FormQuestion, answer: string, wording: Wording) {
  const facts = chosenFacts(question, answer, wording).map(one => one.label)
  return { note: noteOf(question, answer, wording), wording: facts.length > 0 ? { ...wording, facts } : undefined }
}

function reword(question: FormQuestion, change: (was: Wording) => Partial<Wording>): Change {
  return before => {
    const was = wordingOf(question, before)
    return wordingFields(question, before.answer, { ...was, ...change(was) })
  }
}

/** Sets an answer. Facts chosen for another answer are removed; the officer's own words stay. */
export const answering = (question: FormQuestion, answer: string): Change => before =>
  ({ answer, together: undefined, ...wordingFields(question, answer, wordingOf(question, before)) })

export const togglingFact = (question: FormQuestion, label: string) =>
  reword(question, ({ facts }) => ({ facts: facts.includes(label) ? facts.filter(one => one !== label) : [...facts, label] }))

export const fillingBlank = (question: FormQuestion, name: string, text: string) => reword(question, ({ blanks }) => ({ blanks: { ...blanks, [name]: text } }))

export const writingOwn = (question: FormQuestion, own: string) => reword(question, () => ({ own }))

/** What an answer states. Where the question asks whether something is wrong, that is only what the officer chose or wrote. */
export function statement(question: FormQuestion, { answer, note }: FormAnswer) {
  // In a repeat the same sentence is said of several items, so it names its item.
  const entry = question.repeat ? /^.*?（第\d+项）/.exec(question.question)?.[0] ?? '' : ''
  if (cleanAnswer(question)) return note.trim() && entry + ended(note)
  const { says } = question
  const own = question.answerType !== 'yes_no_na' ? says?.value?.replace('{}', () => answerText(question, answer))
    : answer === 'yes' || answer === 'no' ? says?.[answer] : undefined
  return ended(own ? entry + own : `${question.question}：${answerText(question, answer)}`) + ended(note)
}
