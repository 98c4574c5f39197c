import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { RouteRecordRaw } from 'vue-router'
import { catalogue } from './catalogue'
import { findFunctions, functionAt, functionsOf } from './functions'
import { openEntries, surroundingsOf } from './menu'
import { menuOf } from './menus'
import { roleWords } from './roles'
import { named } from './routes'

const written = Object.values(import.meta.glob<RouteRecordRaw[]>('../features/*/*/routes.ts', { eager: true, import: 'default' })).flat()
const routes = named(written)
const routeAt = (path: string) => routes.find(route => route.path === path)!
const declared = Object.values(catalogue).flat()
const roles = Object.keys(roleWords) as (keyof typeof roleWords)[]
const all = (off: string[] = []) => functionsOf(routes, { role: 'enforcementOfficer', may: permission => permission !== 'manageSettings', off })

const sourceOf = (path: string) => readFileSync(/src\/[\w/-]+\.vue/.exec(String(routeAt(path).component))![0], 'utf8')
const around = (path: string, functions = all()) => surroundingsOf(path, openEntries(menuOf({ role: 'enforcementOfficer' }), functions), functions)

it('names only addresses that exist, each once', () => {
  const paths = declared.flatMap(one => one.paths)
  expect(paths.filter((path, at) => !routes.some(route => route.path === path) || paths.indexOf(path) < at)).toEqual([])
  expect(roles.flatMap(role => menuOf({ role, smallOffice: true })).flatMap(entry => entry.paths).filter(path => !paths.includes(path))).toEqual([])
})

it('calls each entry what the page that it opens is called, whichever permission the post has', () => {
  for (const held of new Set(routes.map(route => route.meta?.permission))) {
    const found = functionsOf(routes, { may: permission => permission === undefined || permission === held, off: [] })
    const nameAt = (path: string) => declared.flatMap(one => one.pages).find(page => page.paths.includes(path))!.name ?? routeAt(path).meta?.title
    expect(found.map(one => one.title)).toEqual(found.map(one => nameAt(one.path)))
  }
  expect(declared.map(one => routeAt(one.paths[0]!).meta?.title)).toEqual(declared.map(one => one.title))
  expect(routes.filter(route => !route.meta?.title).map(route => route.path)).toEqual([])
  expect(written.filter((route, at) => route.meta?.title && route.meta.title !== routes[at]!.meta?.title).map(route => route.path)).toEqual([])
})

it('lets no page of a function write another name into its heading', () => {
  const others = declared.flatMap(one => one.paths).flatMap(path => {
    const [{ meta }, source] = [routeAt(path), sourceOf(path)]
    // A heading that says how things stand, or what is missing, is no name.
    const names = /<(?:ListPage|FormPage)\b(?:[^>"]|"[^"]*")*?\stitle="([^"]*)"|<h1>(\p{sc=Han}+)<\/h1>/u.exec(source)?.slice(1) ?? []
    return names.filter(name => name && name !== meta?.title && !['登记本机关', '今日暂无您参加的行动'].includes(name)).map(name => `${path}: ${name}`)
  })
  expect(others).toEqual([])
})

it('has at most 180 pages', () => {
  expect(declared.flatMap(one => one.pages).length).toBeLessThanOrEqual(180)
})

it('shows only lists below the first address of a page', () => {
  const below = declared.flatMap(one => one.pages).flatMap(page => page.paths.slice(1))
  expect(below.filter(path => !/<template>\s*<(ListPage|AnyList)\b/.test(sourceOf(path)))).toEqual([])
})

it('keeps the menus short, and gives a firm its own', () => {
  expect(Math.max(...roles.map(role => menuOf({ role, smallOffice: true }).length))).toBe(11)
  expect(menuOf({ role: 'enterprise' }).map(entry => entry.title).join(' ')).toBe('我的待办 督办与核实 监测数据 整改与材料 执法文书 企业档案 咨询帮扶')
})

it.each([
  'enforcementOfficer', 'enforcementLead', 'officeClerk', 'bureauLeader', 'legalReviewer', 'caseReviewer',
] as const)('gives %s of a county its menu', role => {
  expect(menuOf({ role, division: '611026' }).map(entry => entry.title).join(' '))
    .toBe('我的待办 信访举报 执法检查 采样监测 整改复查 案件办理 交办与专项 应急响应 一源一档 法规与裁量 统计报送')
})

it('gives the leader of a city a menu of his own', () => {
  expect(menuOf({ role: 'bureauLeader', division: '611000' }).map(entry => entry.title)).toContain('今日总览')
})

it('opens an entry at the first address that the post may open, and leaves out one without any', () => {
  const functions = functionsOf(routes, { may: permission => permission === 'readReadings', off: [] })
  expect(openEntries(menuOf({ role: 'enforcementOfficer' }), functions).map(entry => [entry.title, entry.pages[0]!.path]))
    .toEqual([['采样监测', '/readings/latest']])
  expect(around('/samples', all(['monitoring'])).sisters.map(page => page.path)).toEqual(['/samples'])
})

it('shows the other lists of a page below its first, and leads from each of them back', () => {
  expect(around('/rechecks').lists.map(list => list.title)).toEqual(['现场责令改正', '交办问题'])
  expect(around('/site-orders')).toMatchObject({ entry: { title: '整改复查' }, lists: [], whole: { path: '/rechecks', title: '整改复查' } })
  expect(around('/problems')).toMatchObject({ entry: { title: '交办与专项' }, whole: undefined })
  expect(around('/curbs/7')).toMatchObject({ entry: { title: '案件办理' }, sisters: [], lists: [] })
})

it('shows no list that the post may not open', () => {
  const functions = functionsOf(routes, { may: permission => permission !== 'readOrders', off: [] })
  expect(around('/rechecks', functions).lists.map(list => list.path)).toEqual(['/site-orders'])
})

it.each([
  ['一企一档', '/sources'], ['污染源', '/sources'], ['投诉', '/complaints'], ['正面清单', '/listings'],
  ['交办问题', '/problems'], ['信用报送和修复', '/credit-batches'], ['三监联动', '/linkage'],
  ['执法台账', '/analysis'], ['案卷评查', '/file-reviews'], ['查封扣押', '/seizures'],
  ['按日计罚', '/spot-penalties'],
  ['年度检查计划', '/year-plans'], ['行政处罚', '/cases'], ['在线监控', '/readings/latest'], ['黄红牌', '/cards'],
])('finds %s', (name, path) => {
  expect(findFunctions(all(), name)[0]?.path).toBe(path)
})

it('hides what is switched off from menu and search, and locks what the post may not open', () => {
  expect(all(['monitoring']).filter(one => one.inMenu && one.group === '在线监控')).toEqual([])
  expect(findFunctions(all(['monitoring']), '在线监控')).toEqual([])
  expect(findFunctions(all(), '系统设置')[0]?.one.may).toBe(false)
})

it('leaves the overview and the command screen out of the menu of a bureau without loggers', () => {
  const menu = (noLoggers: boolean) => functionsOf(routes, { role: 'bureauLeader', may: () => true, off: [], noLoggers }).filter(one => one.inMenu)
  expect(menu(false).filter(one => !menu(true).some(other => other.key === one.key)).map(one => one.path)).toEqual(['/overview', '/screen'])
})

it('finds the function that the page of one thing belongs to', () => {
  expect(['/tasks/7', '/tasks/week', '/taskss'].map(path => functionAt(all(), path)?.title)).toEqual(['检查任务', '人员与排班', undefined])
})
