// A county branch of five without loggers is opened with few clicks, and can then do what such an office needs.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { openHouse } from './field/ownHouse.mjs'
import { picture } from './hands.mjs'
import { visit } from './house.mjs'
import { approveOwnPost, countWork, countyDoor, openCounty, staff } from './opening/county.mjs'
import { setupLink } from './opening/people.mjs'
import { expectText, inOrder, openLine } from './stations.mjs'

const counts = { clicks: 0, fields: 0 }
let folder, house
const door = countyDoor(() => house.base, () => setupLink(folder))
const line = openLine(context => countWork(context, counts), door)
const { desk } = line

async function open() {
  folder = mkdtempSync(join(tmpdir(), 'qingjian-county-'))
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }))
  house = await openHouse(folder, [])
  await openCounty(desk, door)
  console.log(`     the opening took ${counts.clicks} clicks and ${counts.fields} typed fields`)
  expect(counts.clicks).toBeLessThanOrEqual(30)
  expect(counts.fields).toBeLessThanOrEqual(20)
}

async function withoutLoggers() {
  const page = await desk(staff.lead)
  await visit(page, '/sources')
  await expectText(page, '旌阳镇', '排污许可登记管理')
  await picture(page, 'county/08-sources')
  expect(await page.innerText('body')).not.toMatch(/未联网|在线监控/)
  await page.goto(`${house.base}/manual`)
  await expectText(page, '第一个案件')
  await expect(page.getByRole('link', { name: '超标督办和值守' })).toHaveCount(0)
}

async function watch() {
  await approveOwnPost(desk)
  const page = await desk(staff.head)
  await visit(page, '/small-office/acts')
  await expectText(page, `为${staff.lead}开通账号`)
  await picture(page, 'county/09-acts')
}

async function backUp() {
  const page = await desk(staff.keeper)
  await visit(page, '/opening')
  await page.getByRole('link', { name: '备份尚未存入另一块磁盘' }).click()
  await page.waitForURL(/\/settings/)
  await expectText(page, '备份')
  await picture(page, 'county/10-backup')
}

// The question for the password is an answer with the status 428, and the sign-in page asks whether this is a demo.
const asked = station => async () => {
  await station()
  line.expected(/^428 |^404 GET \/api\/demo\/accounts/)
}

test.afterAll(() => house?.kill())

inOrder(line.walks([
  ['five people and 300 firms come in', open],
  ['nothing speaks of loggers', withoutLoggers],
  ['the head approves the post of the administrator and reads his acts', watch],
  ['the administrator reaches the backups', backUp],
].map(([name, station]) => [name, asked(station)]), (name, number) => `small office ${number}: ${name}`))
