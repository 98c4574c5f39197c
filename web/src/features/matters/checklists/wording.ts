import { answerText, isTime, type FormCondition, type FormQuestion, type FormTest } from '@/ui/answers'

export const kinds: Record<FormQuestion['answerType'], string> = {
  yes_no_na: '是、否、不适用', choice: '单选', several: '多选', number: '数值', text: '文字', day: '日期', time: '时刻', moment: '日期和时刻', position: '位置',
  photo: '照片', note: '说明（无需作答）', repeat: '逐项填写',
}

type Comparing = Pick<FormTest, 'comparison' | 'negated'>
const ordered = ['less', 'atMost', 'greater', 'atLeast'] as const

/** The comparisons that apply to a question. */
export function comparisons(question: FormQuestion): Comparing[] {
  const withNegation = (comparison: FormTest['comparison']) => [{ comparison, negated: false }, { comparison, negated: true }]
  const isOrderable = isTime(question) || ['number', 'repeat'].includes(question.answerType)
  const orders = isOrderable ? ordered.map(comparison => ({ comparison, negated: false })) : []
  return [...orders, ...question.answerType === 'position' ? [] : withNegation('equal'), ...withNegation('answered')]
}

export function comparisonText({ comparison, negated, counted }: Comparing & { counted?: boolean }, question: FormQuestion) {
  if (comparison === 'answered') return negated ? '未作答' : '已作答'
  const several = question.answerType === 'several'
  const what = counted ? several ? '选中的项数' : '字数' : ''
  if (comparison === 'equal') return what + (several && !counted ? ['选了', '未选'] : ['是', '不是'])[Number(negated)]!
  const word = (isTime(question) ? ['早于', '不晚于', '晚于', '不早于'] : ['小于', '不大于', '大于', '不小于'])[ordered.indexOf(comparison)]!
  return what + (negated ? `并非${word}` : word)
}

/** Describes a condition as a sentence. `own` is the question to which the condition belongs. */
export function conditionText({ anyOf }: FormCondition, items: readonly FormQuestion[], own?: FormQuestion) {
  const name = (id: string) => id === own?.id ? '答案' : `第 ${items.findIndex(one => one.id === id) + 1} 题`
  function testText(test: FormTest) {
    const question = items.find(one => one.id === test.item)
    if (!question) return '（已删除的题）'
    const value = test.other ? name(test.other) : test.counted ? test.value : `“${answerText(question, test.value)}”`
    return name(test.item) + comparisonText(test, question) + (test.comparison === 'answered' ? '' : value)
  }
  return anyOf.map(tests => tests.map(testText).join('并且')).join('，或')
}
