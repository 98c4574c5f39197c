import { dayName } from '@/ui/format'

export const daysText = ({ firstDay, lastDay }: { firstDay: string, lastDay: string }) =>
  (firstDay === lastDay ? dayName(firstDay) : `${dayName(firstDay)}至${dayName(lastDay)}`)

export const verbOf = (valid: boolean) => (valid ? '确认有效' : '判为无效')

export const effectOf = (valid: boolean) => (valid ? '这些数值照常参与评价，可撤销。' : '这些数值保留，不参与评价，可撤销。')
