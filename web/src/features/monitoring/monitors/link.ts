import type { Schemas } from '@/api/served'
import type { StateWord } from '@/ui/tone'
import { spanText } from '@/ui/format'

export type LinkRow = Schemas['ListLinksLinkRow']

export type LinkFileView = Schemas['LookAtLinkLinkFile']

export const linkWords: Record<LinkRow['state'], StateWord> = {
  online: { word: '在线', tone: 'good' },
  late: { word: '迟报', tone: 'near' },
  silent: { word: '离线', tone: 'bad' },
  never: { word: '从未上报', tone: 'paused' },
}

export const monitorWords: Record<LinkRow['monitorState'], StateWord> = {
  active: { word: '在用', tone: 'plain' },
  disabled: { word: '停用', tone: 'paused' },
  retired: { word: '已更换', tone: 'paused' },
}

/** How far a logger's clock is off, in words. */
export function clockText(seconds: number | null): string | undefined {
  if (seconds === null) return undefined
  const size = Math.abs(seconds)
  if (size < 1) return '一致'
  return `${seconds > 0 ? '快' : '慢'} ${size < 60 ? `${size.toFixed(0)} 秒` : spanText(size * 1000)}`
}
