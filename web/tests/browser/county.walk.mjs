// A county branch of five without loggers goes from an empty installation to its first decision, and what that takes is counted.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { openHouse } from './field/ownHouse.mjs'
import { fill, picture, press, submit, today } from './hands.mjs'
import { settled, sizes, visit } from './house.mjs'
import { county, countWork, countyDoor, openCounty, staff } from './opening/county.mjs'
import { approve, decide, investigate, notify, review, waive } from './opening/decision.mjs'
import { setupLink } from './opening/people.mjs'
import { crewOf, dispatchOrder, inspectWorkshop, openFieldApp, orderOnline, proposeFromVisit, workshop } from './opening/visit.mjs'
import { expectText, inOrder, openLine } from './stations.mjs'

const most = { clicks: 100, fields: 45, accounts: 8 }
const counts = { clicks: 0, fields: 0, accounts: 0 }
let folder, house, present, officer
const door = countyDoor(() => house.base, () => setupLink(folder))
const line = openLine(async context => {
  await context.grantPermissions(['geolocation'], { origin: house.base })
  await context.setGeolocation({ longitude: county.longitude, latitude: county.latitude, accuracy: 12 })
  await countWork(context, counts)
}, door)

/** The window of a person. Each turn from one person to another is a change of account. */
function desk(name) {
  if (present && name !== present) counts.accounts++
  present = name
  return line.desk(name)
}

async function open() {
  folder = mkdtempSync(join(tmpdir(), 'qingjian-county-'))
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }))
  house = await openHouse(folder, [])
  await openCounty(desk, door)
}

async function dispatch() {
  const page = await desk(staff.lead)
  await dispatchOrder(page, { county: county.name })
  officer = (await crewOf(page))[0]
  await approve(await desk(staff.head), '检查', 'county/11-visit-approval')
}

async function inspect() {
  const page = await desk(officer)
  const phone = await openFieldApp(page)
  await inspectWorkshop(phone)
  expect(await orderOnline(phone)).toContain(`${county.prefix}责改`)
  await phone.page.close()
  await proposeFromVisit(page)
}

async function file() {
  await approve(await desk(staff.head), '立案', 'county/12-filing-approval')
}

async function tell() {
  const page = await desk(officer)
  await notify(page)
  const before = { ...counts }
  await waive(page)
  Object.assign(counts, before)
}

async function read() {
  const page = await desk(staff.head)
  const taken = { ...counts }
  await page.setViewportSize({ width: 390, height: 844 })
  await settled(page)
  await picture(page, 'county/27-phone')
  await page.setViewportSize(sizes.office)
  await page.locator('.papers-short').getByRole('link', { name: '行政处罚决定书' }).click()
  await expectText(page, workshop.name, workshop.creditCode, /对你.{0,4}进行现场检查时发现/,
    '调查询问笔录', `执法人员${officer}`, '0563-0000001', '贰万')
  await picture(page, 'county/28-decision')
  return Object.entries(most).filter(([kind, limit]) => taken[kind] > limit).map(([kind, limit]) => `${taken[kind]} ${kind}, more than ${limit}`)
}

/** After the counted way: each field of the ministry's form reaches the clipboard by the Enter key. */
async function enterElsewhere() {
  const lead = await line.desk(staff.lead)
  await visit(lead, '/outside-systems')
  await lead.getByRole('button', { name: /^本局须录入行政处罚案件办理信息系统/ }).click()
  await fill(lead, '录入时限（工作日）', '7')
  await submit(lead, '保存')
  await picture(lead, 'county/30-systems')
  const page = await line.desk(officer)
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'], { origin: house.base })
  await visit(page, '/entering')
  await page.locator('main .entry', { hasText: workshop.name }).first().waitFor({ timeout: 90_000 })
  await expect(page.locator('.current .copy')).toBeFocused()
  const fields = await page.locator('.sheet .copy').count()
  // The other system is a form in a second window.
  const standIn = await page.context().newPage()
  await standIn.setContent('<textarea></textarea>'.repeat(fields))
  await standIn.locator('textarea').first().focus()
  for (let at = 1; at <= fields; at++) {
    await page.bringToFront()
    await page.keyboard.press('Enter')
    await page.locator('.sheet header').getByText(`已完成 ${at} /`).waitFor()
    if (at === 7) await picture(page, 'county/32-sheet')
    await standIn.bringToFront()
    await standIn.keyboard.press('Control+V')
    await standIn.keyboard.press('Tab')
  }
  const copied = await standIn.locator('textarea').evaluateAll(all => all.map(one => one.value))
  await standIn.close()
  expect(copied).toEqual(expect.arrayContaining([workshop.name, workshop.creditCode, '2', '未结案']))
  console.log(`     ${fields} fields with ${copied.join('').length} characters were pasted into a stand-in form`)
  const [small] = await Promise.all([page.waitForEvent('popup'), press(page, '缩成小窗')])
  await small.setViewportSize({ width: 440, height: 844 })
  await small.getByText(`已完成 ${fields} /`).waitFor()
  await picture(small, 'county/33-small-window')
  await small.close()
  await page.getByLabel('对方系统给的编号').fill('AJ2027000123')
  await press(page, '登记已录入')
  await page.getByRole('heading', { name: '暂无待录入外部系统的事项' }).waitFor()
}

/** Also after the counted way: manifests come in as the platform exports them, a tolerance is tried, and a hit becomes a clue. */
async function crossCheck() {
  const page = await line.desk(staff.lead)
  await visit(page, '/cross-checks')
  await picture(page, 'county/40-no-tables')
  await page.getByRole('link', { name: '缺危险废物转移联单' }).first().click()
  const loads = [[8420, 8380], [9240, 5120], [8880, 4600], [9360, 4860]].map(([sent, came], at) =>
    `2026349900041${at},示例电镀厂,示例处置公司,336-064-17,2026/${at + 7}/14 9:30,${sent},2026/${at + 7}/14 15:00,${came},千克`)
  const buffer = Buffer.from(['国家联单编号,产废单位,经营单位,废物代码,移出时间,移出量,接受时间,接受量,单位', ...loads].join('\n'))
  await page.locator('.import input[type=file]').setInputFiles({ name: '联单.csv', mimeType: 'text/csv', buffer })
  await page.getByRole('combobox', { name: '覆盖地区' }).click({ force: true })
  await page.getByRole('option', { name: new RegExp(county.name) }).click()
  await page.getByLabel('数据起日').fill('2026-01-01')
  await page.getByLabel('数据止日').fill(today())
  await page.getByLabel('导出日期').fill(today())
  await page.keyboard.press('Tab')
  await picture(page, 'county/41-manifests')
  await press(page, '按此读取并检查')
  await press(page, '导入 4 行')
  await page.locator('.check h2', { hasText: '已导入 4 行' }).waitFor()
  await visit(page, '/cross-checks')
  await page.getByRole('heading', { name: '危险废物（336-064-17）3车次，共移出27.48吨，接受单位记载收到14.58吨' }).waitFor({ timeout: 90_000 })
  await picture(page, 'county/42-hit')
  await press(page, '比对规则 ›')
  await fill(page, '相差比例（%）', '46')
  await press(page, '试算')
  await page.getByRole('region', { name: '试算结果' }).getByText('2车次，共移出18.24吨').waitFor()
  await picture(page, 'county/43-tolerance')
  await submit(page, '保存')
  await page.getByRole('link', { name: '自建比对' }).click()
  await page.getByLabel('名称', { exact: true }).fill('产废单位没有建档')
  await page.getByLabel('查找的表').selectOption('危险废物转移联单')
  await page.getByRole('button', { name: /^另一表中没有/ }).click()
  await page.getByLabel('对照的表').selectOption('污染源档案')
  await page.getByText('未在“污染源档案”中查到对应记录').first().waitFor()
  await page.getByRole('heading', { name: /试算命中 1 家/ }).waitFor()
  await picture(page, 'county/44-own-check')
  await press(page, '启用比对')
  await page.getByRole('heading', { name: /^危险废物（336-064-17）2车次/ }).waitFor({ timeout: 90_000 })
  await press(page, '转为线索')
  await submit(page, '转为线索')
  await visit(page, '/cross-hits?state=raised')
  await page.getByRole('link', { name: '示例电镀厂' }).click()
  await page.getByRole('link', { name: '查看线索' }).click()
  await expectText(page, '比对表-危险废物移出量与接受量不符.xlsx')
  await picture(page, 'county/45-clue')
}

// The question for the password is an answer with the status 428, and the sign-in page asks whether this is a demo.
const counted = station => async () => {
  const found = await station()
  line.expected(/^428 |^404 GET \/api\/demo\/accounts/)
  console.log(`     so far ${counts.clicks} clicks, ${counts.fields} typed fields, ${counts.accounts} changes of account`)
  return found
}

test.afterAll(() => house?.kill())

inOrder(line.walks([
  ['five people and 300 firms come in', open],
  ['an order of 12345 is dispatched, and the head approves the visit', dispatch],
  ['two officers inspect, order the correction and propose a case', inspect],
  ['the case is filed', file],
  ['the report is drafted', async () => investigate(await desk(officer), 20_000)],
  ['the head of the team reviews it without changing his post', async () => review(await desk(staff.lead))],
  ['the party is notified', tell],
  ['the head decides', async () => decide(await desk(staff.head))],
  ['the decision is whole, and the way to it was short', read],
  ['the case is copied into the system from above', enterElsewhere],
  ['manifests that do not agree become a clue', crossCheck],
].map(([name, station]) => [name, counted(station)]), (name, number) => `county ${number}: ${name}`))
