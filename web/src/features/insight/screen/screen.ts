import type { InjectionKey, Ref } from 'vue'
import type { Answer, Schemas } from '@/api/served'
import { DAY, dateText, minuteText, spanText, toMillis, type Instant } from '@/ui/format'

export type Tally = Schemas['Tally']
export type Outlets = Schemas['ShowOutletsAnswer']
export type Matter = Schemas['Pressing']
export type Quality = Answer<'/api/screen/quality'>
/** A matter with the number that identifies it in both the list and the map. */
export type Numbered = Matter & { number: number, fresh: boolean }

/** The context shared by all blocks of the screen: the division shown, the server's clock, and how far that clock is ahead of this machine's. */
export const viewKey: InjectionKey<{ division: Ref<string>, now: Ref<number>, ahead: Ref<number> }> = Symbol('screen')

/** Whether a division code is within another division, as 611002 is within 611000. */
export const liesIn = (code: string, division: string) => code.startsWith(division.replace(/(00)+$/, ''))

export const sumIn = (parts: Readonly<Record<string, number>>, division: string) =>
  Object.entries(parts).reduce((sum, [code, count]) => sum + (liesIn(code, division) ? count : 0), 0)

/** The path of a tally's rows. It always names the division, because a list would otherwise use the division chosen last. */
export const rowsIn = (tally: Tally, division: string) => `${tally.path}${tally.path.includes('?') ? '&' : '?'}division=${division}`

/** For each hour, oldest first, the percentage of running outlets that sent a value. Empty if no outlet is running. */
export function arrivedIn(arrivals: Outlets['arrivals'], division: string) {
  const areaArrivals = arrivals.filter(one => liesIn(one.division, division))
  const running = areaArrivals.reduce((sum, one) => sum + one.running, 0)
  const line = (areaArrivals[0]?.came ?? []).map((_, hour) => Math.round(1000 * areaArrivals.reduce((sum, one) => sum + one.came[hour]!, 0) / running) / 10)
  return { running, line, now: line[line.length - 1] }
}

/** 在线率 of the loggers, calculated from the counts shown beside it. There is no rate if there is no logger. */
export function onlineIn({ loggers, silent }: Pick<Outlets, 'loggers' | 'silent'>, division: string) {
  const online = sumIn(loggers.online.parts, division)
  const all = [silent, loggers.late, loggers.never].reduce((sum, tally) => sum + sumIn(tally.parts, division), online)
  // The rate must not be rounded up to 100% while one of thousands of loggers is offline.
  return { online, all, percent: all ? Math.min(online < all ? 99.9 : 100, Math.round(1000 * online / all) / 10) : undefined }
}

/** Describes the age of a day, such as 昨天 or 55天前. Empty for today. */
export function ageText(day: string, now: number) {
  const days = Math.round((toMillis(dateText(now)) - toMillis(day)) / DAY)
  return days < 1 ? '' : days === 1 ? '昨天' : `${days}天前`
}

/** Whether the newest hourly value is more than two hours old. */
export const isOld = (until: Instant | null | undefined, now: number) => (until ? now - toMillis(until) > 2 * 3_600_000 : false)

export const clockText = (at: Instant) => minuteText(at).slice(11)

export const attentionText = ({ attention, since, word }: Matter, now: number) =>
  (attention === 'nobody' ? `${spanText(Math.max(60_000, now - toMillis(since)))}${word}` : word)

/** Moves later signs aside so that they do not cover earlier ones. If all nearby places are taken, a sign stays at its own place. */
export function apart<Sign extends { x: number, y: number }>(signs: readonly Sign[], spacing: number) {
  const steps = [[0, 0], [1, 0], [-1, 0], [0, -1], [0, 1], [1, -1], [-1, -1], [1, 1], [-1, 1]] as const
  const placedSigns: (Sign & { left: number, top: number })[] = []
  for (const sign of signs) {
    const places = steps.map(([across, down]) => ({ left: sign.x + across * spacing, top: sign.y + down * spacing }))
    placedSigns.push({ ...sign, ...places.find(({ left, top }) => placedSigns.every(one => Math.hypot(one.left - left, one.top - top) > spacing - 1))
      ?? places[0]! })
  }
  return placedSigns
}
