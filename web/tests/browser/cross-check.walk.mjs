// One hit goes from an empty installation to a decision: a household's meter runs like a factory's, and behind it a workshop sprays paint in the open.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { openHouse } from './field/ownHouse.mjs'
import { doAct, fill, picture, press, shownDay, submit, today } from './hands.mjs'
import { patience, visit } from './house.mjs'
import { county, countyDoor, openCounty, staff } from './opening/county.mjs'
import { approve, decide, notify, openCase, review, waive } from './opening/decision.mjs'
import { setupLink } from './opening/people.mjs'
import { table } from './opening/sheets.mjs'
import { inspectWorkshop, openFieldApp, orderOnline, proposeFromVisit, workshop } from './opening/visit.mjs'
import { expectText, inOrder, openLine } from './stations.mjs'

const account = '3418250099'
const village = `${county.name}旌阳镇示例村`
const sentence = `户号${account}（居民生活）有3个月用电偏高，最高9100千瓦时`
// The last three whole months, as 2026-10.
const [year, month] = today().split('-').map(Number)
const months = [3, 2, 1].map(back => new Date(Date.UTC(year, month - 1 - back)).toISOString().slice(0, 7))
const bills = (number, holder, place, amounts) => months.map((one, at) => `${number},${holder},${place},居民生活,${one.replace('-', '')},${amounts[at]}`)
const power = table('居民用电量.csv', [
  `${county.name}供电公司居民用电量,,,,,`,
  '用户编号,用户名称,用电地址,用电类别,电费年月,总电量',
  ...bills(account, workshop.owner, `${village}6组`, [8200, 8650, 9100]),
  ...Array.from({ length: 20 }, (_, at) => bills(3418250110 + at, '王示例', `${village}${at + 7}组`, [150, 160, 170].map(used => used + 7 * at))).flat(),
])

let folder, house, officer, frozen, casePath
const door = countyDoor(() => house.base, () => setupLink(folder))
const line = openLine(async context => {
  await context.grantPermissions(['geolocation'], { origin: house.base })
  await context.setGeolocation({ longitude: county.longitude, latitude: county.latitude, accuracy: 12 })
}, door)
const { desk } = line

/** Name and content of the file behind a link. */
async function fetched(page, link) {
  const [file] = await Promise.all([page.waitForEvent('download'), link.click()])
  return { name: file.suggestedFilename(), content: readFileSync(await file.path()).toString('base64') }
}

async function open() {
  folder = mkdtempSync(join(tmpdir(), 'qingjian-cross-check-'))
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }))
  house = await openHouse(folder, [])
  await openCounty(desk, door)
}

async function stateCoverage(page) {
  await page.getByRole('combobox', { name: '覆盖地区' }).click({ force: true })
  await page.getByRole('option', { name: new RegExp(county.name) }).click()
  await page.getByLabel('数据起日').fill(`${months[0]}-01`)
  await page.getByLabel('数据止日').fill(today())
  await page.getByLabel('导出日期').fill(today())
  await page.keyboard.press('Tab')
  await press(page, '按此读取并检查')
}

async function defineTable() {
  const page = await desk(staff.lead)
  await visit(page, '/cross-checks/import')
  await page.locator('.own input[type=file]').setInputFiles(table('机油更换记录.csv', [
    '序号,维修企业,维修日期,废机油量（千克）,工单号,车主姓名,联系电话',
    `1,示例捷达汽修厂,${months[0]}-04,4.2,WX001,王示例,13900000000`,
    `2,示例宏运汽修厂,${months[1]}-05,3.8,WX002,李示例,13900000001`,
  ]))
  await page.getByText('当事人和工单号均相同的视为同一条记录').waitFor()
  await picture(page, 'cross-check/00-own-table')
  await press(page, '保存并导入')
  await stateCoverage(page)
  await picture(page, 'cross-check/00-own-rows')
  await press(page, '导入 2 行')
  await page.locator('.check h2', { hasText: '已导入 2 行' }).waitFor()
  await press(page, '‹ 导入别的表格')
  await expectText(page, `5 列，${shownDay(today())} 导出`)
  await picture(page, 'cross-check/00-own-tables')
  await visit(page, '/cross-checks')
}

async function bring() {
  const page = await desk(staff.lead)
  await visit(page, '/cross-checks')
  await expectText(page, '尚未比对', '缺表，未比对')
  await page.getByRole('link', { name: '导入表格' }).click()
  await page.locator('.import').getByText('用电用水', { exact: true }).click()
  await page.locator('.import input[type=file]').setInputFiles(power)
  await stateCoverage(page)
  await press(page, '导入 63 行')
  await page.locator('.check h2', { hasText: '已导入 63 行' }).waitFor()

  await visit(page, '/cross-checks')
  await page.getByRole('heading', { name: sentence }).waitFor({ timeout: 90_000 })
  await expectText(page, '1 家数据不符', '第3行', '8200', '第4行', '8650', '第5行', `${village}6组`)
  expect(await page.innerText('main')).not.toContain(workshop.owner)
  await picture(page, 'cross-check/01-hit')
  await visit(page, '/')
  await expectText(page, '今日核实', '剩余 1 件', '民用电表像工厂')
  await picture(page, 'cross-check/01-workbench')
  await visit(page, '/cross-checks')
}

async function raise() {
  const page = await desk(staff.lead)
  await press(page, '转为线索')
  await submit(page, '转为线索')
  await page.getByRole('link', { name: '查看线索' }).click()
  frozen = await fetched(page, page.getByRole('link', { name: /^比对表-.+\.xlsx$/ }))
  await expectText(page, '其他渠道（数据碰撞）', sentence, `${village}6组`)
  await picture(page, 'cross-check/02-clue')
}

async function dispatch() {
  const page = await desk(staff.lead)
  await doAct(page, '核实并发起任务', () => fill(page, '处理意见', '用电量与居民生活不符，派员现场核查。'), '核实')
  await page.waitForURL(/\/tasks\/[\da-f]{32}/)
  await doAct(page, '研判', undefined, '研判完成')
  await doAct(page, '派发', () => page.getByText('已推荐两名持证人员').waitFor(), '派发')
  // The first of the two writes the record.
  officer = await page.locator('.el-table', { hasText: '执法证号' }).locator('tbody td').first().innerText()
  await approve(await desk(staff.head), '检查', 'cross-check/03-visit-approval')
}

async function inspect() {
  const page = await desk(officer)
  const phone = await openFieldApp(page)
  await phone.see(sentence)
  await phone.tap('检查要点')
  await phone.see('用电量（千瓦时） 8200')
  await phone.see('可能的正常原因')
  await expect(phone.page.getByText(sentence)).toHaveCount(1)
  await phone.picture('cross-check-briefing')
  await phone.page.goBack()
  await inspectWorkshop(phone)
  await orderOnline(phone)
  await phone.page.close()
  await proposeFromVisit(page)
  casePath = new URL(page.url()).pathname
}

async function file() {
  await approve(await desk(staff.head), '立案', 'cross-check/04-filing-approval')
}

/** A power bill proves nothing about paint: what still lacks evidence is proved by the photo of the yard. */
async function investigate() {
  const page = await openCase(await desk(officer), '开始调查')
  await doAct(page, '开始调查')
  await doAct(page, '裁量', () => fill(page, '确认罚款数额（元）', '20000'), '确认裁量')
  await doAct(page, '对应证据', async () => {
    const photo = page.locator('.el-drawer.open tbody tr', { hasText: '喷漆作业和油漆桶' })
    await photo.waitFor()
    const gaps = photo.locator('td.gap .el-checkbox')
    for (let left = await gaps.count(); left > 0; left--) await gaps.first().click()
  }, '保存')
  await expectText(page, '轮到您提交调查报告')
  await doAct(page, '提交调查报告', undefined, '提交调查报告')
}

async function tell() {
  const page = await desk(officer)
  await notify(page)
  await waive(page)
}

async function conclude() {
  const page = await desk(staff.head)
  await decide(page)
  await page.locator('.papers-short').getByRole('link', { name: '行政处罚决定书' }).click()
  await expectText(page, `${county.prefix}罚〔`, workshop.name, workshop.creditCode, '露天喷漆', '贰万', '证明案件的来源')
  expect(await page.innerText('main')).not.toMatch(/网格员|用电偏高/)
  await picture(page, 'cross-check/05-decision')
  const lead = await desk(staff.lead)
  await visit(lead, '/cross-checks')
  await expectText(lead, '转线索 1 条，查实 1 条')
}

/** The table is taken back, and the case still holds the very sheet that the clue was given. */
async function keep() {
  const page = await desk(staff.lead)
  await page.getByRole('link', { name: '导入表格' }).click()
  await page.locator('.past li', { hasText: power.name }).getByRole('button', { name: '撤销本次导入' }).click()
  await page.getByText('将删除 63 行').waitFor()
  await fill(page, '撤销理由', '供电公司将重新导出。')
  await submit(page, '撤销本次导入')
  await expect(page.locator('.past li', { hasText: power.name })).toContainText('已于', { timeout: patience })

  await visit(page, casePath)
  await page.getByRole('radiogroup', { name: '案卷的部分' }).getByText('证据', { exact: true }).click()
  const sheet = page.locator('table.evidence').getByRole('link', { name: /线索材料|比对表/ })
  expect(await fetched(page, sheet)).toEqual(frozen)
  await picture(page, 'cross-check/06-evidence')
}

// The question for the password is an answer with the status 428, and the sign-in page asks whether this is a demo.
const excused = station => async () => {
  await station()
  line.expected(/^428 |^404 GET \/api\/demo\/accounts/)
}

test.afterAll(() => house?.kill())

inOrder(line.walks([
  ['five people and 300 firms come in', open],
  ['the power table gives one hit among 21 households', bring],
  ['a sheet of another office becomes a table', defineTable],
  ['the hit becomes a clue with its rows', raise],
  ['a visit is dispatched from the clue', dispatch],
  ['two officers find a workshop and propose a case', inspect],
  ['the case is filed', file],
  ['the report is drafted', investigate],
  ['the head of the team reviews it', async () => review(await desk(staff.lead))],
  ['the party is notified', tell],
  ['the head decides, and the check counts its hit as confirmed', conclude],
  ['the rows stay in the case when their import is taken back', keep],
].map(([name, station]) => [name, excused(station)]), (name, number) => `cross-check ${number}: ${name}`))
