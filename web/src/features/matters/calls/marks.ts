import type { Schemas } from '@/api/served'
import { plainText, toMillis } from '@/ui/format'

export type Mark = Schemas['ReadCallsMark']

/** Describes the state of the clips for a marked moment. */
export function markText(mark: Mark): string {
  if (mark.withdrawnFor) return `已撤回：${plainText(mark.withdrawnFor)}`
  if (mark.waits) return '正在留存，一般在一分钟内完成'
  const seconds = Math.round(mark.clips.reduce((sum, clip) => sum + toMillis(clip.to) - toMillis(clip.from), 0) / 1000)
  return `${mark.clips.length ? `已留存 ${seconds} 秒。` : ''}${mark.fault ?? ''}`
}
