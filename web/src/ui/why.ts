import { shallowRef } from 'vue'
import { asProblem, type Problem } from '@/api/problem'
import type { Schemas } from '@/api/served'

type OfVerdict = Schemas['VerdictWhy']
type WithRequired<T, Must extends keyof T> = Pick<T, Must> & Partial<T>

/** The explanation of how a figure was calculated. A verdict's explanation has all parts; others have only some. */
export type Why = Pick<OfVerdict, 'title' | 'lines'> & Partial<Pick<OfVerdict, 'notes' | 'digest'>> & {
  conclusion: Schemas['Why']['conclusion']
  rules: WithRequired<OfVerdict['rules'][number], 'name'>[]
  inputs: WithRequired<OfVerdict['inputs'][number], 'label' | 'value'>[]
}

export const trustWords: Record<OfVerdict['rules'][number]['trust'], { word: string, tone: 'good' | 'near' | 'bad', meaning: string }> = {
  'text': { word: '已核对原文', tone: 'good', meaning: '规则已与公布的原文逐字核对。' },
  'second-hand': { word: '据转述', tone: 'near', meaning: '规则取自转载或解读，尚未与公布的原文核对。' },
  'memory': { word: '待法制确认', tone: 'bad', meaning: '规则未经原文核对；法制人员确认之前，据此作出的文书不能签发。' },
}

export const shownWhy = shallowRef<{ why?: Why, problem?: Problem, open: boolean }>({ open: false })

/** Opens an explanation in the frame's drawer. It is given directly, or as a function that fetches it. */
export async function openWhy(from: Why | (() => Promise<Why>)) {
  if (typeof from !== 'function') {
    shownWhy.value = { why: from, open: true }
    return
  }
  shownWhy.value = { open: true }
  try {
    shownWhy.value = { why: await from(), open: true }
  }
  catch (thrown) {
    shownWhy.value = { problem: asProblem(thrown), open: true }
  }
}

export function closeWhy() { shownWhy.value = { ...shownWhy.value, open: false } }
