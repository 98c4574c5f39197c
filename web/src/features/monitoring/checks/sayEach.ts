import { Problem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { showSuccess, showProblem } from '@/ui/feedback'

/** Says how many findings or matters were decided, and why the others were not. */
export function sayEach(word: string, { done, refused, note }: Schemas['DecideEachAnswer']) {
  showSuccess(done > 1 || refused.length ? `${word}，共 ${done} 项` : word)
  if (note) showProblem(new Problem(422, 'not-reached', note))
  if (refused.length) showProblem(new Problem(422, 'some-refused', `${refused.length} 项办理失败：${[...new Set(refused.map(one => one.why))].join('')}`))
}
