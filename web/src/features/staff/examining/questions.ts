import type { Schemas } from '@/api/served'
import { words } from '@/api/words'

export type Kind = Schemas['ExamQuestionKind']
export type Question = Schemas['ShowSittingQuestion']

export const kinds = Object.keys(words.ExamQuestionKind) as Kind[]
export const letterOf = (at: number) => String.fromCharCode(65 + at)

/** The display text of an answer or solution. A true-or-false answer is shown as its word instead of its letter. */
export const answerText = ({ kind, options }: Pick<Question, 'kind' | 'options'>, answer: string) =>
  (kind === 'judgement' ? options[answer.charCodeAt(0) - 65] ?? answer : answer)

export const partsText = (parts: readonly Schemas['ExamPart'][]) =>
  parts.map(part => `${words.ExamQuestionKind[part.kind].word}${part.count}道，每道${part.points}分`).join('；')
