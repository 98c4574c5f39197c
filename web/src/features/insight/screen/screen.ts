import type { InjectionKey, Ref } from 'vue'
import type { Answer, Schemas } from '@/api/served'
import { DAY, dateText, minuteText, spanText, toMillis, type Instant } from '@/ui/format'

export type Tally = Schemas['Tally']
export type Outlets = Schemas['ShowOutletsAnswer']
export type Matter = Schemas['Pressing']
export type Quality = Answer<'/api/screen/quality'>
/** With the number that joins list and map. */
export type Numbered = Matter & { number: number, fresh: boolean }

/** What every block of the screen goes by: the division that is shown, the server's clock, and how far that is ahead of this machine's. */
export const viewKey: InjectionKey<{ division: Ref<string>, now: Ref<number>, ahead: Ref<number> }> = Symbol('screen')

/** Whether a division code lies in another: 611002 in 611000. */
export const liesIn = (code: string, division: string) => code.startsWith(division.replace(/(00)+$/, ''))

export const sumIn = (parts: Readonly<Record<string, number>>, division: string) =>
  Object.entries(parts).reduce((sum, [code, count]) => sum + (liesIn(code, division) ? count : 0), 0)

/** Always with its division: a list would else start from the one that was chosen last. */
export const rowsIn = (tally: Tally, division: string) => `${tally.path}${tally.path.includes('?') ? '&' : '?'}division=${division}`

/** Percent of the running outlets from which each hour came, the oldest first; empty where none runs. */
export function arrivedIn(arrivals: Outlets['arrivals'], division: string) {
  const here = arrivals.filter(one => liesIn(one.division, division))
  const running = here.reduce((sum, one) => sum + one.running, 0)
  const line = (here[0]?.came ?? []).map((_, hour) => Math.round(1000 * here.reduce((sum, one) => sum + one.came[hour]!, 0) / running) / 10)
  return { running, line, now: line[line.length - 1] }
}

/** 在线率 of the loggers, from the same counts that stand beside it; no rate where there is no logger. */
export function onlineIn({ loggers, silent }: Pick<Outlets, 'loggers' | 'silent'>, division: string) {
  const online = sumIn(loggers.online.parts, division)
  const all = [silent, loggers.late, loggers.never].reduce((sum, tally) => sum + sumIn(tally.parts, division), online)
  // One of thousands that is offline must not be rounded away.
  return { online, all, percent: all ? Math.min(online < all ? 99.9 : 100, Math.round(1000 * online / all) / 10) : undefined }
}

/** 昨天, 55天前; empty for a value of today. */
export function ageText(day: string, now: number) {
  const days = Math.round((toMillis(dateText(now)) - toMillis(day)) / DAY)
  return days < 1 ? '' : days === 1 ? '昨天' : `${days}天前`
}

/** No hour has come for two hours. */
export const isOld = (until: Instant | null | undefined, now: number) => (until ? now - toMillis(until) > 2 * 3_600_000 : false)

export const clockText = (at: Instant) => minuteText(at).slice(11)

export const attentionText = ({ attention, since, word }: Matter, now: number) =>
  (attention === 'nobody' ? `${spanText(Math.max(60_000, now - toMillis(since)))}${word}` : word)

/** Signs that would cover one another step aside, the later ones; where all places near by are taken, one stays. */
export function apart<Sign extends { x: number, y: number }>(signs: readonly Sign[], room: number) {
  const steps = [[0, 0], [1, 0], [-1, 0], [0, -1], [0, 1], [1, -1], [-1, -1], [1, 1], [-1, 1]] as const
  const laid: (Sign & { left: number, top: number })[] = []
  for (const sign of signs) {
    const places = steps.map(([across, down]) => ({ left: sign.x + across * room, top: sign.y + down * room }))
    laid.push({ ...sign, ...places.find(({ left, top }) => laid.every(one => Math.hypot(one.left - left, one.top - top) > room - 1)) ?? places[0]! })
  }
  return laid
}
