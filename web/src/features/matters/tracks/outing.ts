import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { shortText, spanText, toMillis, type Instant } from '@/ui/format'

export type Outing = Schemas['ListOutingsRow']
export type OutingView = Schemas['ReadOutingView']
export type PersonTrack = Schemas['ReadTrackOfPerson']
export type Fence = NonNullable<Outing['fence']>

export const metresText = (metres: number) => (metres < 995 ? `${Math.round(metres / 10) * 10} 米` : `${(metres / 1000).toFixed(1)} 公里`)

export const ageText = (at: Instant, now: number) => (now - toMillis(at) < 60_000 ? '刚刚' : `${spanText(now - toMillis(at))}前`)

/** Where an officer last was, and how long ago. */
export function placeText(last: Outing['crew'][number]['last'], now: number): string {
  if (!last) return '暂无轨迹'
  const positionText = last.beyondFence === null ? '有位置' : last.beyondFence === 0 ? '在围栏内' : `距围栏 ${metresText(last.beyondFence)}`
  return `${ageText(last.point.at, now)}${positionText}${last.doubt ? `（${words.PointDoubt[last.doubt].word}）` : ''}`
}

export const streamText = (stream: NonNullable<Outing['stream']>) => (stream.state === 'unprobed'
  ? '地址不在管理员设置的摄像机网段内，不探测'
  : `${shortText(stream.since)} 起${words.StreamState[stream.state].word}${stream.fault ? `：${stream.fault}` : ''}`)

export const fenceText = (fence: Fence) => `围栏半径 ${fence.metres} 米（${fence.fromArea ? '按档案中的占地面积' : '档案中无占地面积，按统一半径'}）`

/** The delivery time of a message that was delayed by the network; empty for other messages. */
export const lateText = (message: OutingView['messages'][number]) =>
  (toMillis(message.receivedAt) - toMillis(message.writtenAt) < 120_000 ? '' : `${shortText(message.receivedAt)} 送达`)
