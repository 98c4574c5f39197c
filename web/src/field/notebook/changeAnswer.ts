import type { FormAnswer, FormQuestion } from '@/ui/answers'
import type { Change } from '@/ui/findings'
import type { Notebook } from './notebook'
import { recaptioned } from './sentences'

/** Changes an answer and the captions generated from it. All notes are queued at once, so that no later change comes between them. */
export function changeAnswer(book: Notebook, question: FormQuestion, change: Change) {
  let oldAnswer: FormAnswer | undefined
  const answerWrite = book.answer(question.id, before => {
    oldAnswer = before
    return change(before)
  })
  const captionWrites = book.visit.exhibits.filter(one => one.itemId === question.id).map(({ fileId }) => book.add(() => {
    const { exhibits, content } = book.visit
    const caption = recaptioned(question, exhibits.find(one => one.fileId === fileId)!, oldAnswer, content.answers.find(one => one.itemId === question.id))
    return caption && { caption }
  }))
  return Promise.all([answerWrite, ...captionWrites])
}
