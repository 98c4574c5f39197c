import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { h } from 'vue'
import { createMemoryHistory, createRouter, type RouteRecordRaw } from 'vue-router'
import { readPage } from '../../../../scripts/manual.ts'
import { ManualText } from './ManualText'
import { elementsOf, inOrder, search, targetOf, type ManualPage } from './parts'
import { helpFor, ofBureau, placeIn, readers } from './places'

const folder = join(process.cwd(), '..', 'docs', 'zh')
const written = readdirSync(folder).filter(file => file.endsWith('.md')).map(file => readPage(file.slice(0, -3), readFileSync(join(folder, file), 'utf8')))
const routes = Object.values(import.meta.glob<RouteRecordRaw[]>('@/features/*/*/routes.ts', { eager: true, import: 'default' })).flat()
const router = createRouter({ history: createMemoryHistory(), routes })
const has = (pages: ManualPage[], name: string, anchor: string) =>
  pages.some(page => page.name === name && (!anchor || elementsOf(page.parts).some(part => part.id === anchor)))

function brokenLinks(pages: ManualPage[]) {
  return pages.flatMap(page => elementsOf(page.parts).filter(({ tag, to }) => {
    if (to === undefined) return false
    const target = targetOf(to, page.name)
    if (tag === 'a' && target) return !has(pages, target.name, target.anchor)
    if (tag === 'a' && /^https?:\/\//.test(to)) return false
    if (tag === 'a' && to.startsWith('/')) return !/^\/(public|field)\b/.test(to) && !router.resolve(to).matched.length
    return !existsSync(join(folder, decodeURIComponent(to.split('#')[0]!)))
  }).map(part => `${page.name}.md: ${part.to}`))
}

it('every link and picture of docs/zh leads somewhere', () => {
  expect(written.length).toBeGreaterThan(1)
  expect(brokenLinks(written)).toEqual([])
})

it('finds a link to a missing page, heading, file or picture', () => {
  const page = readPage('a', '# 甲\n## 二、备份（每天）\n[好](#二备份每天) [好](/settings) [坏](b.md) [坏](a.md#无) [坏](../none.md) ![坏](https://example.test/a.png)')
  expect(brokenLinks([page])).toEqual(['a.md: b.md', 'a.md: a.md#无', 'a.md: ../none.md', 'a.md: https://example.test/a.png'])
})

it('every page of docs/zh has its title, and stands in the contents', () => {
  expect(written.filter(page => page.title === page.name).map(page => page.name)).toEqual([])
  const contents = readFileSync(join(folder, 'README.md'), 'utf8')
  expect(written.map(page => page.name).filter(name => !contents.includes(`(${name}.md)`))).toEqual(['README'])
})

it('no page of docs/zh sends its reader to an English one', () => {
  expect(written.filter(page => /(\.\.|doc\/qingjian)\/[\w/-]+\.md/.test(JSON.stringify(page))).map(page => page.name)).toEqual([])
})

it('every page of the console has its place in the manual', () => {
  const unplaced = routes.filter(route => !route.redirect && !placeIn(ofBureau, route.path))
  expect(unplaced.map(route => route.path).sort()).toEqual(['/', '/manual/:name?'])
})

it('every place is a page or heading that exists, and explains pages that exist', () => {
  const places = new Set(Object.values(readers).flatMap(([own, table]) => [own, ...Object.keys(table)]))
  expect([...places].filter(place => !has(written, place.split('#')[0]!, place.split('#')[1] ?? ''))).toEqual([])
  const paths = new Set(Object.values(readers).flatMap(([, table]) => Object.values(table).join(' ').split(' ')))
  expect([...paths].filter(path => !routes.some(route => `${route.path}/`.startsWith(`${path}/`)))).toEqual(['/no-right'])
})

it('帮助 opens the text that is written for the reader', () => {
  expect(helpFor('enforcementLead', '/')).toBe('/manual/day-lead')
  expect(helpFor('enforcementOfficer', '/orders/:id')).toBe('/manual/orders#督办单')
  expect(helpFor('enforcementOfficer', '/clues/:clue/spot-penalty')).toBe('/manual/cases#当场处罚')
  expect(helpFor('enterprise', '/orders/:id')).toBe('/manual/day-enterprise#反馈督办')
  expect(helpFor('enterpriseClerk', '/cards')).toBe('/manual/day-contractor')
  expect(helpFor('gridWorker', '/clues/:id')).toBe('/manual/day-grid#查看结果')
})

it('the address behind the code of a refusal leads to a page of the manual', async () => {
  const blank = routes.map(route => (route.redirect ? route : { path: route.path, component: {} }))
  const going = createRouter({ history: createMemoryHistory(), routes: blank })
  for (const path of ['/help', '/help/window-open']) {
    await going.push(path)
    expect(has(written, String(going.currentRoute.value.params.name), '')).toBe(true)
  }
})

it('orders pages by the links of the contents, and keeps one that they forgot', () => {
  const pages = [readPage('a', '# 甲'), readPage('b', '# 乙'), readPage('c', '# 丙'), readPage('README', '# 目录\n1. [丙](c.md#丙)\n2. [甲](./a.md)')]
  expect(inOrder(pages).map(page => page.name)).toEqual(['README', 'c', 'a', 'b'])
})

it('searches for parts of Chinese sentences, headings first', () => {
  const page = readPage('a', '# 甲\n先做备份再升级。\n## 备份密钥\n请另行保管。\n## 其他\n无关。')
  expect(search([page], '备份').map(hit => hit.path)).toEqual(['/manual/a#备份密钥', '/manual/a#甲'])
  expect(search([page], '备份 保管').map(hit => hit.heading)).toEqual(['备份密钥'])
})

it('draws markup as text, and links only to pages and sites', () => {
  const page = readPage('a', '# 甲\n**注意。**打开 <script>x</script> [乙](b.md#二) [坏](javascript:x)\n\n| 栏 |\n|---|\n| `a<b` |')
  const drawn = mount({ render: () => h('div', [h(ManualText, { page })]) }, {
    global: { plugins: [createRouter({ history: createMemoryHistory(), routes: [{ path: '/:any(.*)', component: {} }] })] },
  })
  expect(drawn.text()).toContain('注意。打开 <script>x</script>')
  expect(drawn.findAll('a').map(link => decodeURI(link.attributes('href')!))).toEqual(['/manual/b#二'])
  expect([drawn.find('strong').text(), drawn.find('td code').text()]).toEqual(['注意。', 'a<b'])
})
