import { chosen, conditionOf, type FormDefinition, type FormQuestion } from '@/ui/answers'

/** The questions under one heading. If the first question is a repeat, the others are asked for each of its entries. */
export interface Section { title: string, items: FormQuestion[] }

/** A checklist as the editor holds it. */
export interface Draft { title: string, version: string, industries: string[], sections: Section[] }

export const repeatOf = ({ items: [first] }: Section) => first?.answerType === 'repeat' ? first : undefined

export function draftOf(form: FormDefinition): Draft {
  const sections: Section[] = []
  for (const question of (JSON.parse(JSON.stringify(form)) as FormDefinition).items) {
    const last = sections.at(-1)
    const item = { ...question, shownWhen: null, askedWhen: conditionOf(question) }
    if (last?.title === item.group && item.answerType !== 'repeat' && repeatOf(last)?.id === (item.repeat ?? undefined)) last.items.push(item)
    else sections.push({ title: item.group, items: [item] })
  }
  return { title: form.title, version: form.version, industries: [...form.industries], sections: sections.length ? sections : [{ title: '', items: [] }] }
}

export const formOf = ({ title, version, industries, sections }: Draft): FormDefinition => ({
  id: '', title, version, industries,
  items: sections.flatMap(section => section.items.map((item, at) => ({ ...item, group: section.title, repeat: at > 0 ? repeatOf(section)?.id : undefined }))),
})

export const itemsOf = (draft: Draft) => draft.sections.flatMap(section => section.items)

const testsOf = (question: FormQuestion) => [question.askedWhen, question.constraint, question.findingWhen].flatMap(one => one?.anyOf.flat() ?? [])

/** Creates a question. Its id avoids every id that a condition still names, so that it does not take the place of a removed question. */
export function newQuestion(draft: Draft, question = '', answerType: FormQuestion['answerType'] = 'yes_no_na'): FormQuestion {
  const usedIds = new Set(itemsOf(draft).flatMap(one => [one.id, ...testsOf(one).flatMap(test => [test.item, test.other])]))
  let number = itemsOf(draft).length + 1
  while (usedIds.has(`q${number}`)) number++
  return {
    id: `q${number}`, group: '', question, how: '', evidence: [], answerType, violationCodes: [], evidenceOnNo: false, key: true,
    choices: [], unit: null, article: null, shownWhen: null, says: null, factor: null, sameAs: null,
  }
}

export function copyOf(draft: Draft, question: FormQuestion): FormQuestion {
  const copy = { ...JSON.parse(JSON.stringify(question)) as FormQuestion, id: newQuestion(draft).id }
  for (const test of testsOf(copy)) if (test.item === question.id) test.item = copy.id
  return copy
}

/** The questions whose conditions refer to the given question. */
export const dependents = (draft: Draft, id: string) =>
  itemsOf(draft).filter(one => one.id !== id && testsOf(one).some(test => test.item === id || test.other === id))

/** Changes the answer type of a question, and clears the settings that applied only to the old type. */
export function retype(question: FormQuestion, answerType: FormQuestion['answerType']) {
  const hasChoices = answerType === 'choice' || answerType === 'several'
  const keepsSentences = answerType !== 'note' && (answerType === 'yes_no_na') === (question.answerType === 'yes_no_na')
  Object.assign(question, {
    answerType, choices: hasChoices ? question.choices.length ? question.choices : ['', ''] : [], key: question.key && answerType !== 'note',
    says: keepsSentences ? question.says : null, unit: null, factor: null, facts: undefined,
    range: undefined, constraint: undefined, constraintMessage: undefined, default: undefined, findingWhen: undefined,
  } satisfies Partial<FormQuestion>)
}

/** After a choice is reworded, updates the conditions and the usual answer that name it. */
export function reworded(draft: Draft, question: FormQuestion, was: string, is: string) {
  if (!was || question.choices.includes(was)) return
  for (const test of itemsOf(draft).flatMap(testsOf)) if (test.item === question.id && test.value === was && !test.counted) test.value = is
  if (question.default) question.default = chosen(question.default).map(one => one === was ? is : one).join('\n')
}

export function shift<T>(list: T[], at: number, by: number) {
  if (list[at + by] !== undefined) list.splice(at + by, 0, ...list.splice(at, 1))
}

/** Moves a question one place up or down, at the edge of its section into the next one. A repeat stays the first of its section. */
export function move(draft: Draft, question: FormQuestion, by: 1 | -1) {
  const index = draft.sections.findIndex(one => one.items.includes(question))
  const [section, next] = [draft.sections[index]!, draft.sections[index + by]]
  const at = section.items.indexOf(question)
  if (at + by >= (repeatOf(section) ? 1 : 0) && at + by < section.items.length) shift(section.items, at, by)
  else if (next) next.items.splice(by < 0 ? next.items.length : repeatOf(next) ? 1 : 0, 0, ...section.items.splice(at, 1))
}
