import { computed } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import { useLoad } from '@/ui/useLoad'
import { numberText } from '@/ui/format'

export const daysText = ({ from, to }: Schemas['Extent']) => `${from} 至 ${to}`

/** A value with its unit; large amounts in 万元. */
export const valueText = (value: number | null | undefined, unit: string) =>
  value === null || value === undefined
    ? '无数据'
    : unit === '元' && Math.abs(value) >= 10_000 ? `${numberText(value / 10_000, 2)}万元` : numberText(value, 2) + unit

/** How a gauge has moved since the period before, and whether that is for the better. */
export function changeOf({ head, better, now, before, partial }: Schemas['Gauge']) {
  if (partial) return { text: '不与上期比较', tone: '' }
  if (now.value === null || before.value === null) return { text: before.value === null ? '上期无数据' : '本期无数据', tone: '' }
  const difference = now.value - before.value
  if (difference === 0) return { text: '与上期持平', tone: '' }
  const isBetter = difference * better > 0
  const text = `${difference > 0 ? '↑' : '↓'} ${valueText(Math.abs(difference), head.unit === '%' ? '个百分点' : head.unit)}`
  return better === 0 ? { text, tone: '' } : { text: `${text}，${isBetter ? '好转' : '变差'}`, tone: isBetter ? 'good' : 'bad' }
}

/** The field of a form in which the owner of an improvement is chosen. */
export function useOwnerField() {
  const owners = useLoad(() => get('/api/improvements/owners'), useSession().may('approveReports'))
  return computed(() => ({
    kind: 'choice' as const,
    choices: Object.fromEntries((owners.data.value ?? []).map(one => [one.id, `${one.name}（${one.organisation}）`])),
  }))
}
