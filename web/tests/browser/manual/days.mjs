// Follows the numbered steps of docs/zh/day-*.md by their own words, and submits nothing.
//   打开 **甲 › 乙**     is clicked through the menu, and the bold words after it must be on that page;
//   进入“状态”          opens a row in that state, and the bold words after it must be on the page of that thing;
//   ![第 2 步：…](…)    is a picture of the page at the end of that step of its section.
// Of a step that opens no page, or whose state has no row, the bold words are only looked for in the source of the program.
import { readdirSync, readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { showFilters } from '../hands.mjs'
import { settled } from '../house.mjs'
import { expectText } from '../stations.mjs'
import { takePicture } from './pictures.mjs'

const root = new URL('../../../../', import.meta.url)
const folder = new URL('docs/zh/', root)

/** The demo account that reads a page, or one section of it. */
const readers = {
  'day-officer.md': 'zhifa1', 'day-lead.md': 'zhidui', 'day-legal.md': 'fagui', 'day-leader.md': 'juzhang', 'day-monitoring.md': 'jiankong',
  'day-enterprise.md': 'qiye2', 'day-contractor.md': 'yunwei', 'day-grid.md': 'wangge', 'day-clerk.md': 'neiqin', 'day-administrators.md': 'xitong',
  '案件审查': 'anshen', '监管科室': 'jianguan', '安全管理员': 'anquan', '审计管理员': 'shenji',
}

export const days = readdirSync(folder).filter(file => file.startsWith('day-'))

const boldIn = text => [...text.matchAll(/\*\*(.+?)\*\*/g)].map(found => found[1])

async function openByMenu(page, words) {
  const menu = page.getByRole('navigation', { name: '主菜单' })
  const first = words.shift()
  if (first === '全部功能') {
    await menu.getByRole('button', { name: first }).click()
    await follow(page, page.locator('.all-functions .columns'), words.shift())
  }
  else {
    const entry = menu.locator('.entry', { has: page.locator(`b:text-is("${first}")`) })
    if (await entry.count() === 0) throw new Error(`the menu has no “${first}”`)
    await entry.click()
    await entry.and(page.locator('.current')).waitFor()
  }
  for (const name of words) {
    await settled(page)
    // The heading of a list names the present page, which may have no link.
    const heading = page.locator('.list-heading').getByRole('heading', { name, exact: true })
    if (await heading.count() === 0) await follow(page, page.locator('.section-links, .list-heading, .list-summary h2, .empties'), name)
  }
  await settled(page)
}

async function follow(page, links, name) {
  const link = links.getByRole('link', { name: new RegExp(`^${name}( ›)?$`) }).first()
  const path = await link.getAttribute('href')
  await link.click()
  await page.waitForURL(address => address.pathname === path)
}

/** False when nothing is in that state just now. */
async function openThing(page, state) {
  const list = new URL(page.url()).pathname
  if (state) {
    await showFilters(page)
    const tab = page.locator('main').getByRole('tab', { name: state }).first()
    if (await tab.count() === 0) return false
    await tab.click()
    await page.waitForTimeout(900)
    await settled(page)
  }
  const [row, empty] = [page.locator('main tr.el-table__row td').locator('button, a'), page.locator('main .state-box:visible')]
  await row.or(empty).first().waitFor()
  if (await row.count() === 0) return false
  await row.first().click()
  await page.waitForTimeout(600)
  const whole = page.getByText('打开整页')
  if (await whole.isVisible()) await whole.click()
  await page.waitForURL(address => address.pathname !== list)
  await settled(page)
  return true
}

let program
function expectInProgram(words) {
  program ??= ['src/', 'web/src/'].flatMap(top => readdirSync(new URL(top, root), { recursive: true })
    .filter(file => /(?<!\.spec)\.(cs|vue|ts)$/.test(file)).map(file => readFileSync(new URL(top + file, root), 'utf8'))).join()
  expect(words.filter(word => !program.includes(word)), 'not in the program').toEqual([])
}

async function takeStep(page, step) {
  if (!step.startsWith('打开 **')) return expectInProgram(boldIn(step))
  const [onList, onThing = ''] = step.split('进入')
  const [way, ...words] = boldIn(onList)
  await openByMenu(page, way.split(' › '))
  await expectText(page, ...words)
  if (boldIn(onThing).length === 0) return
  if (await openThing(page, /^“(.+?)”/.exec(onThing)?.[1])) await expectText(page, ...boldIn(onThing))
  else expectInProgram(boldIn(onThing))
}

async function followSections(page, sections) {
  const faults = []
  for (const section of sections) {
    for (const [, number, step] of section.matchAll(/^(\d+)\. (.+)$/gm)) {
      const picture = new RegExp(`!\\[第 ${number} 步.*\\]\\(\\.\\./images/(.+)\\)`).exec(section)?.[1]
      try {
        await takeStep(page, step)
        if (picture) await takePicture(page, picture)
      }
      catch (fault) {
        faults.push(`${number}. ${step}\n${fault.message.slice(0, 300)}`)
      }
    }
  }
  return faults
}

/** Answers the steps that are not as the page of the manual says. */
export async function followDay(file, as) {
  const sections = readFileSync(new URL(file, folder), 'utf8').split(/^## /m).slice(1)
  const readerOf = section => readers[section.split('\n')[0]] ?? readers[file]
  const faults = []
  for (const name of new Set(sections.map(readerOf))) {
    faults.push(...await as(name, page => followSections(page, sections.filter(section => readerOf(section) === name))))
  }
  return faults
}
