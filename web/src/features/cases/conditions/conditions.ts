import type { Answer } from '@/api/served'
import { words } from '@/api/words'

type Step = Answer<'/api/case-conditions'>[number]
type Condition = Step['conditions'][number]

const NEARLY_ALL = 0.8
const digits = '零一二三四五六七八九'

/** 第44条 as the rules write it, 第四十四条. */
function written(query: string) {
  return query.replace(/第?([1-9]\d?)(?=条)/g, (_, number: string) => {
    const [tens, ones] = [Math.floor(Number(number) / 10), Number(number) % 10]
    return `第${tens > 1 ? digits[tens] : ''}${tens ? '十' : ''}${ones ? digits[ones] : ''}`
  })
}

/** The conditions that nearly all steps have, and the steps by stage without those. A search keeps a step whole if it is named, else what fits. */
export function arrange(steps: readonly Step[], query: string) {
  const wanted = written(query).split(/\s+/)
  const fits = (one: Condition | undefined, step = '') => wanted.every(word => `${step} ${one?.text ?? ''} ${one?.article ?? ''}`.includes(word))
  const lacking = (one: Condition) => steps.filter(step => !step.conditions.some(its => its.text === one.text))
  const all = new Map(steps.flatMap(step => step.conditions).map(one => [one.text, one]))
  const shared = [...all.values()].filter(one => lacking(one).length <= steps.length * (1 - NEARLY_ALL))
  const found = steps
    .map(step => ({ ...step, conditions: step.conditions.filter(one => !shared.some(its => its.text === one.text) && fits(one, step.word)) }))
    .filter(step => step.conditions.length > 0 || fits(undefined, step.word))
  return {
    shared: shared.filter(one => fits(one)).map(one => ({ ...one, except: [...new Set(lacking(one).map(step => step.word))] })),
    stages: [...new Set(found.map(step => step.stage))]
      .map(key => ({ key, title: words.CaseStage[key].word, steps: found.filter(step => step.stage === key) })),
  }
}
