import type { FieldOverrides } from '@/ui/formOptions'
import type { PageAction } from '@/ui/nextActions'

/** The step that is due stands out. An officer's button for the other side's answer says that he only enters it. */
export const looksOf = (due: readonly string[], answers: Readonly<Record<string, string>> = {}): Record<string, Partial<PageAction>> => ({
  ...Object.fromEntries(due.map(act => [act, { primary: true }])),
  ...Object.fromEntries(Object.entries(answers).map(([act, word]) => [act, { word: `登记${word}` }])),
})

/** The form of an answer: the other authority gives it here, an officer enters it from a paper that he has to attach. */
export const answerFit = (fromPaper: boolean): FieldOverrides =>
  (fromPaper ? { toldOn: { hint: '不填为今天' }, fileIds: { required: true, hint: '对方机关文书的扫描件' } } : { toldOn: null, fileIds: { hint: '' } })
