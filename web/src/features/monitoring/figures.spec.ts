import { expect, it } from 'vitest'
import { grouped, newComparison, newGroup, newSilence, shortestPeriod, type Rule, type Term } from './alarm-conditions/condition'
import { standing } from './checks/check'
import { hoursText, levelTone, slotTime } from './incineration/plant'
import { effectWord, lengthText } from './marks/mark'
import { clockText } from './monitors/link'
import { percent, percentThen, type RateRow } from './rates/rate'

it('tells a rate of nought from none, and none from one that was not counted then', () => {
  expect([0, 0.95, 0.99994, null].map(share => percent(share))).toEqual(['0.00%', '95.00%', '99.99%', '无'])
  expect([0, null].map(dueThen => percentThen(null, { dueThen } as RateRow))).toEqual(['无', '未统计'])
})

it('says whether the clock of a logger is fast or slow, from one second on', () => {
  expect([null, -0.9, 1, -59, 60, -7200].map(clockText)).toEqual([undefined, '一致', '快 1 秒', '慢 59 秒', '快 1 分钟', '慢 2 小时'])
})

it('says the length and the effect of a mark, and whether a finding stands', () => {
  expect([0, 59, 60, 150].map(lengthText)).toEqual(['0 分', '59 分', '1 小时', '2 小时 30 分'])
  expect(['exempt', 'invalid', null].map(effectWord)).toEqual(['豁免', '数据无效', '仅作说明'])
  expect([{}, { goneAt: 'then' }, { goneAt: 'then', setAsideAt: 'then' }].map(row => standing(row).word)).toEqual(['有效', '不再成立', '已搁置'])
})

it('divides the day of a furnace into slots of five minutes, and colours a level from 50, 80 and 100', () => {
  expect([0, 11, 12, 287].map(slotTime)).toEqual(['00:00', '00:55', '01:00', '23:55'])
  expect([49, 50, 79, 80, 99, 100].map(levelTone)).toEqual(['good', 'near', 'near', 'orange', 'orange', 'bad'])
  expect(hoursText(100)).toBe('1.7 小时')
})

it('finds the data that are kept shortest in any group of an alarm rule', () => {
  const daysKept = { realtime: 180, minute: 1095, hour: 9999 } as Parameters<typeof shortestPeriod>[1]
  const shortest = (...terms: Term[]) => shortestPeriod({ levels: terms.map(when => ({ when })) } as unknown as Rule, daysKept)
  expect([shortest(), shortest(newGroup()), shortest(newGroup(), { kind: 'all', terms: [grouped(newSilence())] })]).toEqual(['hour', 'hour', 'realtime'])
  expect([grouped(newGroup()), grouped(newComparison())]).toEqual([newGroup(), { kind: 'all', terms: [newComparison()] }])
})
