import { expect, it } from 'vitest'
import { aboutOf, clockOf, gather, headlineOf, headOf, leadOf, shortStepOf, single, type Item } from './rows'

const how = { now: Date.parse('2026-12-18T09:00:00+08:00'), today: '2026-12-18' }
const task = (id: string, more: Partial<Item>): Item => ({
  kind: '任务', type: 'task', id, title: `任〔2026〕${id}号 凌云水泥有限公司`, step: '接受', from: '曹建国', arrivedAt: '2026-12-18T08:00:00+08:00',
  dueAt: '2026-12-18T20:00:00+08:00', state: '', path: `/tasks/${id}`, enterpriseId: null, matter: '除尘器破损', tag: '双随机', alike: null,
  group: 'accept', ofAnotherPost: false, optional: false, others: [], ...more,
})
const shape = (sections: ReturnType<typeof gather>) => sections.map(one => [one.title, one.count, one.rows.map(row => `${row.lead}|${row.word}`)])

it('names the firm once, then what is wrong, and the number last', () => {
  expect([headOf(task('1', {})), aboutOf(task('1', {}))]).toEqual(['凌云水泥：除尘器破损', expect.stringMatching(/12月18日 · 双随机 · 曹建国 · 任〔2026〕1号$/)])
  expect(headOf(task('1', { matter: '气味：有烧塑料的味道', title: '信访〔2027〕3号 气味：工业园北门' }))).toBe('工业园北门（气味）：有烧塑料的味道')
  expect(headOf(task('1', { matter: '超标排放噪声', title: '立〔2027〕3号 凌云水泥有限公司超标排放噪声案' }))).toBe('凌云水泥：超标排放噪声')
  expect(leadOf(task('1', { matter: null, title: '更正缴款（2026年10月9日，15,000.00 元）' }))).toMatch(/^更正缴款/)
})

it('opens the form that a button names, and only the page where there is none', () => {
  const button = (type: string, step: string) => single(task('1', { type, step, path: '/it' }))
  expect([button('case', '制作并送达事先告知书'), button('clue', '提出立案'), button('case', '开始调查'), button('case', '期满后作出决定')]).toMatchObject([
    { word: '事先告知', path: '/it#next-step' }, { word: '提出立案', path: '/it/case' }, { word: '开始调查', path: '/it' }, { word: '作出决定', path: '/it' },
  ])
})

it('counts no hours for a matter of which only the day is known', () => {
  const waited = (arrivedAt: string) => clockOf(task('1', { dueAt: null, arrivedAt }), how.now).word
  expect([waited('2026-12-18T00:00:00+08:00'), waited('2026-12-18T07:00:00+08:00')]).toEqual(['今天', '已等 2 小时'])
})

it('groups into outside and office, bundles one cause, and folds what is not counted', () => {
  const items = [
    task('1', { alike: 'accept' }), task('2', { step: '送达决定书', group: 'cases' }), task('3', { alike: 'accept' }), task('4', { step: '提出立案', group: 'cases' }),
    task('5', { step: '核验', group: 'verify', ofAnotherPost: true }),
  ]
  const sections = gather(items, how, [task('6', {}), task('7', { type: 'equipment' })])
  expect(shape(sections).slice(0, 2)).toEqual([['外出办理', 3, ['2 项新任务|全部接受', '凌云水泥：除尘器破损|送达决定书']], ['局内办理', 1, ['凌云水泥：除尘器破损|提出立案']]])
  expect(sections.filter(one => one.folded).map(one => [one.title, one.count])).toEqual([['未到办理时间', 1], ['通常由其他岗位办理', 1]])
})

it('gives each site of today a row, and keeps visits of later days in one', () => {
  const items = ['2', '3', '4'].map(id => task(id, { step: '到达现场', group: 'visit' }))
  const days = { ...how, visits: new Map([['2', '2026-12-18'], ['3', '2027-02-26'], ['4', '2027-01-05']]) }
  expect(gather(items, days)[0]!.rows.map(row => [row.items.length, row.on])).toEqual([[1, '2026-12-18'], [2, '2027-01-05']])
  expect(headlineOf(3, [], items, days)).toBe('今日有 1 处现场待检查')
})

it('states the count of the server, however many rows are loaded', () => {
  expect(headlineOf(1400, [], [task('1', { group: 'verify', dueAt: null })], how)).toBe('共 1400 件待办')
})

it('a right that may be left unused is not listed among the duties', () => {
  const sections = gather([task('1', { type: 'credit-rating', group: 'other', step: '提出异议', optional: true })], how)
  expect(sections.map(section => section.title)).toEqual(['可选事项'])
  expect(sections[0]!.rows[0]!.about).toMatch(/^可在.+前提出异议，无异议则无需办理/)
})

it('a narrow cell names the leading act of a step', () => {
  const steps = ['调查取证、提交调查报告', '登记原案卷的证据、依据和裁量', '决定解除、延长或维持', '期满后作出决定', '执行、结案']
  expect(steps.map(step => shortStepOf({ step }))).toEqual(['调查取证', '登记原案卷', '作出决定', '期满后作出决定', '执行、结案'])
})
