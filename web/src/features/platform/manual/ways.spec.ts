import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { RouteRecordRaw } from 'vue-router'
import { functionsOf } from '@/frame/functions'
import { openEntries, surroundingsOf, type OpenEntry } from '@/frame/menu'
import { menuOf } from '@/frame/menus'
import { roleWords } from '@/frame/roles'
import { named } from '@/frame/routes'

const folder = join(process.cwd(), '..', 'docs', 'zh')
const texts = readdirSync(folder).filter(file => file.endsWith('.md')).map(file => ({ file, text: readFileSync(join(folder, file), 'utf8') }))
const bold = /\*\*(.+?)\*\*/g

// The server knows which role has which permission, so here every role has them all.
const routes = named(Object.values(import.meta.glob<RouteRecordRaw[]>('@/features/*/*/routes.ts', { eager: true, import: 'default' })).flat())
const functions = functionsOf(routes, { may: () => true, off: [] })
const menus = (Object.keys(roleWords) as (keyof typeof roleWords)[]).map(role => openEntries(menuOf({ role, smallOffice: true }), functions))
const pageNames = new Set(functions.flatMap(one => one.pages).flatMap(page => [page.title, page.pageTitle]))

function leadsOn(path: string | undefined, [name, ...rest]: string[], menu: OpenEntry[]): boolean {
  if (path === undefined) return false
  if (name === undefined) return true
  // A way may end in a button or a section of its page.
  if (rest.length === 0 && !pageNames.has(name)) return true
  const { sisters, lists } = surroundingsOf(path, menu, functions)
  return leadsOn([...sisters, ...lists].find(link => link.title === name)?.path, rest, menu)
}

function canFollow(way: string) {
  const [first, ...rest] = way.split(' › ')
  return menus.some(menu => (first === '全部功能'
    ? leadsOn(functions.find(one => one.title === rest[0])?.path, rest.slice(1), menu)
    : leadsOn(menu.find(entry => entry.title === first)?.pages[0]?.path, rest, menu)))
}

it('every way in the manual can be followed in the menu of some role or from 全部功能', () => {
  const ways = texts.flatMap(({ file, text }) => [...text.matchAll(bold)].map(found => ({ file, way: found[1]! }))).filter(({ way }) => way.includes('›'))
  expect(ways.length).toBeGreaterThan(50)
  expect(ways.filter(({ way }) => !canFollow(way))).toEqual([])
})

it('every way in the manual is bold, so that none escapes the check', () => {
  expect(texts.filter(({ text }) => text.replaceAll(bold, '').includes(' › ')).map(({ file }) => file)).toEqual([])
})

it.each(['执法检查 › 线索核查 › 现场发现', '全部功能 › 时限一览 › 工作日历', '信访举报 › 登记举报'])('follows %s', way => {
  expect(canFollow(way)).toBe(true)
})

it.each(['系统管理 › 系统设置', '案件办理 › 法规与裁量', '执法检查 › 现场发现', '全部功能 › 工作日历', '信访举报 › 登记举报 › 登记'])('cannot follow %s', way => {
  expect(canFollow(way)).toBe(false)
})
