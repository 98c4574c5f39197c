import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { RouteRecordRaw } from 'vue-router'
import { catalogue } from './catalogue'
import { findFunctions, functionAt, functionsOf } from './functions'
import { menuOf } from './menus'
import { roleWords } from './roles'
import { named } from './routes'

const written = Object.values(import.meta.glob<RouteRecordRaw[]>('../features/*/*/routes.ts', { eager: true, import: 'default' })).flat()
const routes = named(written)
const routeAt = (path: string) => routes.find(route => route.path === path)!
const declared = Object.values(catalogue).flat()
const roles = Object.keys(roleWords) as (keyof typeof roleWords)[]
const all = (off: string[] = []) => functionsOf(routes, { role: 'enforcementOfficer', may: permission => permission !== 'manageSettings', off })

it('names only pages that exist, each once, and only functions that exist', () => {
  const paths = declared.flatMap(one => one.paths)
  expect(paths.filter((path, at) => !routes.some(route => route.path === path) || paths.indexOf(path) < at)).toEqual([])
  expect(roles.flatMap(menuOf).filter(title => !declared.some(one => one.title === title))).toEqual([])
})

it('calls each entry what the page that it opens is called, whichever permission the post has', () => {
  for (const held of new Set(routes.map(route => route.meta?.permission))) {
    const found = functionsOf(routes, { may: permission => permission === undefined || permission === held, off: [] })
    expect(found.map(one => one.title)).toEqual(found.map(one => routeAt(one.path).meta?.title))
  }
  expect(declared.map(one => routeAt(one.paths[0]!).meta?.title)).toEqual(declared.map(one => one.title))
  expect(routes.filter(route => !route.meta?.title).map(route => route.path)).toEqual([])
  expect(written.filter((route, at) => route.meta?.title && route.meta.title !== routes[at]!.meta?.title).map(route => route.path)).toEqual([])
})

it('lets no page of a function write another name into its heading', () => {
  const others = declared.flatMap(one => one.paths).flatMap(path => {
    const { component, meta } = routeAt(path)
    const source = readFileSync(/src\/[\w/-]+\.vue/.exec(String(component))![0], 'utf8')
    // A heading that says how things stand, or what is missing, is no name.
    const names = /<(?:ListPage|FormPage)\b(?:[^>"]|"[^"]*")*?\stitle="([^"]*)"|<h1>(\p{sc=Han}+)<\/h1>/u.exec(source)?.slice(1) ?? []
    return names.filter(name => name && name !== meta?.title && !['登记本机关', '今天没有您参加的行动'].includes(name)).map(name => `${path}: ${name}`)
  })
  expect(others).toEqual([])
})

it('keeps the menus short', () => {
  expect((['enforcementOfficer', 'enforcementLead', 'monitoringEngineer'] as const).map(role => menuOf(role).length)).toEqual([21, 31, 17])
  expect(Math.max(...roles.map(role => menuOf(role).length))).toBe(31)
})

it.each([
  ['一企一档', '/sources'], ['污染源', '/sources'], ['投诉', '/complaints'], ['正面清单', '/listings'], ['监督帮扶', '/problems'], ['三监联动', '/linkage'],
  ['执法台账', '/analysis'], ['案卷评查', '/file-reviews'], ['查封扣押', '/seizures'],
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
