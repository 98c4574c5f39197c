import type { Schemas } from '@/api/served'
import { asked, isFinding, type FormAnswer, type FormDefinition } from '@/ui/answers'

export type QuestionBank = Schemas['QuestionBank']

/** Sorts the question banks for display: first those for the causes that a finding points to, then the general ones, then the rest. */
export function offered(banks: readonly QuestionBank[], form: FormDefinition | null | undefined, answers: FormAnswer[], knownCauses: readonly string[] = []) {
  const causes = new Set([...knownCauses, ...(form ? asked(form, answers) : []).filter(isFinding).flatMap(one => one.question.violationCodes)])
  const rank = (bank: QuestionBank) => bank.violationCodes.some(code => causes.has(code)) ? 0 : bank.violationCodes.length ? 2 : 1
  return [...banks].sort((one, other) => rank(one) - rank(other)).map(bank => ({ ...bank, pointedTo: rank(bank) === 0 }))
}
