import type { FieldOverrides } from '@/ui/formOptions'
import type { PageAction } from '@/ui/nextActions'

/** Highlights the step that is due. An officer's button for the other side's answer is worded to show that the officer only records the answer. */
export const looksOf = (due: readonly string[], answers: Readonly<Record<string, string>> = {}): Record<string, Partial<PageAction>> => ({
  ...Object.fromEntries(due.map(act => [act, { primary: true }])),
  ...Object.fromEntries(Object.entries(answers).map(([act, word]) => [act, { word: `登记${word}` }])),
})

/** The form of an answer. The other authority answers directly; an officer records the answer from a paper, which must be attached. */
export const answerFit = (fromPaper: boolean): FieldOverrides =>
  (fromPaper ? { toldOn: { hint: '不填为今天' }, fileIds: { required: true, hint: '对方机关文书的扫描件' } } : { toldOn: null, fileIds: { hint: '' } })
