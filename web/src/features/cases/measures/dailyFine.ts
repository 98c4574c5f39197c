import type { Known } from '../ordinary/beside'
import type { CaseFileView } from '../ordinary/case'
import { oneOf } from '../ordinary/fits'
import { ordinalOf, several, type Violation } from '../ordinary/violations'

const fined = (file: CaseFileView) => file.violations.filter(one => file.case.decision?.penalty.parts?.[one.number - 1]?.fine)
const named = (one: Violation) => [`${one.number}`, `${ordinalOf(one.number)}：${one.causeName}`] as const

/** Of several violations the officer says which goes on: its fine is that of each day. */
export const proposeDailyFine = (file: CaseFileView): Known => ({
  fit: { violation: several(file) ? { ...oneOf(fined(file).map(named)), required: true } : null },
  order: ['violation'], more: ({ violation }) => ({ violation: Number(violation ?? 1) }), next: '另立一案，事实和数额取自各轮责令改正和复查。',
})
