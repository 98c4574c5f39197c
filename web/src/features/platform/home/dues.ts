import type { RowOf } from '@/api/served'
import { dateText, stretchText, toMillis } from '@/ui/format'

type Gap = RowOf<'/api/transmission/gaps'>
type Mark = RowOf<'/api/marks'>
type Disclosure = RowOf<'/api/disclosures'>
type Plan = RowOf<'/api/self-monitoring'>

/** A task that the enterprise must do without an order and that is not in its inbox: the task, its subject, its deadline and its page. */
export interface Due { key: string, whose: string, what: string, about: string, due: string | null, path: string }

/** Hours without data that no mark of the enterprise explains. */
export const unmarked = (gaps: readonly Gap[], marks: readonly Mark[]) =>
  gaps.filter(gap => !marks.some(mark => (mark.state === 'standing' || mark.state === 'waiting') && mark.outletId === gap.outletId
    && toMillis(mark.fromAt) <= toMillis(gap.from) && toMillis(mark.toAt) >= toMillis(gap.to)))

/** Lists all such tasks, the earliest deadline first; tasks without a deadline come last. */
export function duesOf(records: { gaps: readonly Gap[], marks: readonly Mark[], disclosures: readonly Disclosure[], plans: readonly Plan[] }): Due[] {
  return [
    ...unmarked(records.gaps, records.marks).map(row => ({
      key: row.id, whose: row.enterpriseName, what: `近三天缺 ${row.hours} 小时数据，未标记`,
      about: `${row.outletName} ${stretchText(row.from, row.to)}`, due: null,
      path: `/marks/desk?outlet=${row.outletId}&day=${dateText(row.from)}`,
    })),
    ...records.disclosures.map(row => ({ key: row.id, whose: row.name, what: '环境信息未全部披露', about: row.missing, due: row.dueOn, path: '/disclosures' })),
    ...records.plans.map(row => ({
      key: row.id, whose: row.enterpriseName, what: '自行监测缺结果', about: `${row.outlet} ${row.factor}：${row.missing}`, due: null, path: '/self-monitoring',
    })),
  ].sort((a, b) => (a.due ? toMillis(a.due) : Infinity) - (b.due ? toMillis(b.due) : Infinity) || 0)
}
