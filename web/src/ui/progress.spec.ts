import { expect, it } from 'vitest'
import { factText, thisYear } from './format'
import { historyOf } from './history'
import { leadIn, rankActions, type Turn } from './progress'

const now = Date.parse(`${thisYear()}-03-10T12:00:00+08:00`)
const at = (text: string) => `${thisYear()}-${text}+08:00`
const turn = (differs: Partial<Turn> = {}): Turn =>
  ({ step: '提交材料', act: 'give', mine: true, who: '您', dueAt: null, path: null, optional: false, ...differs })

it.each([
  [{ dueAt: at('03-10T14:10:00') }, '请您在今天 14:10 前'],
  [{ dueAt: at('03-11T23:59:59.999') }, '请您在明天内'],
  [{ dueAt: at('03-21T00:00:00'), mine: false, who: '企业' }, '待企业在3月20日前'],
  [{ dueAt: at('03-09T10:00:00') }, '请您尽快'],
  [{ dueAt: at('03-09T10:00:00'), mine: false, who: '企业' }, '待企业'],
  [{ act: null }, '请您办理：'],
  [{ dueAt: at('03-21T00:00:00'), optional: true }, '您可以在3月20日前'],
  [{ optional: true, mine: false, who: '企业' }, '企业可以'],
])('says who must act by when: %o', (differs, words) => {
  expect(leadIn(turn(differs), now)).toBe(words)
})

const acts = [
  { key: 'blocked', refused: '尚未取样' }, { key: 'drop', danger: true }, { key: 'note' }, { key: 'report', issues: true }, { key: 'plan', primary: true },
  { key: 'give' },
].map(act => ({ word: act.key, ...act }))
const filled = (turns?: Turn[]) => rankActions(acts, turns).filter(act => act.primary).map(act => act.key)

it('puts the reader\'s turn first and refused actions last', () => {
  expect(rankActions(acts, [turn()]).map(act => act.key)).toEqual(['give', 'plan', 'report', 'note', 'drop', 'blocked'])
})

it('fills one button for whose turn it is, and none for others', () => {
  expect([filled([turn()]), filled([turn({ act: null })]), filled(), filled([turn({ mine: false })]), filled([]), filled([turn({ optional: true })])])
    .toEqual([['give'], ['plan'], ['plan'], [], [], ['plan']])
})

it('folds the system\'s entries unless they changed the state or urged somebody', () => {
  const step = { at: at('03-10T08:00:00'), title: '更新', personName: '系统', post: '系统自动', kind: 'order.grow', fromState: 'a', toState: 'a' }
  const entries = historyOf([step, { ...step, toState: 'b' }, { ...step, kind: 'order.escalate' }, { ...step, personName: '王磊', post: '执法人员' }])
  expect(entries.map(entry => entry.routine)).toEqual([true, false, false, false])
  expect(entries[0]!.who).toBe('系统自动')
})

it('shows the days, times and numbers of facts in one form, and leaves codes and years alone', () => {
  expect([`王磊，${thisYear()}-03-10 14:08:37`, '2020-01-05 至 2020-02-01', 'HJ-2020-01-05', '2020-01-05-02', 2026, 12345.5].map(factText))
    .toEqual(['王磊，3月10日 14:08', '2020年1月5日 至 2020年2月1日', 'HJ-2020-01-05', '2020-01-05-02', '2026', '12,345.5'])
})
