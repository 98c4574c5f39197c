// The command `demo`, as a visitor meets it: a year of work, and something behind each entry of each post's menu.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { password, root } from './field/ownHouse.mjs'
import { asPages, openWindow, patience, settled } from './house.mjs'
import { manualStations } from './manual/stations.mjs'
import { ask, inOrder, until } from './stations.mjs'

// One account for each post.
const posts = 'xitong anquan shenji gongan jiancha wangge fagui anshen zhifa1 zhidui juzhang shangji qiye1 yunwei jianguan jiankong'.split(' ')
// No work ever waits for the auditor or the superior who only reads, and a plant without waste water has no sampler.
// One that burns no coal and treats no sewage keeps no ledger.
const mayBeEmpty = ['shenji /', 'shangji /overview']
const lists = 'past complaints cases problems draws listings publications seizures crime-transfers emergencies help-requests'.split(' ')
const smallLists = 'credit-ratings doubts rewards remote-checks checklists duties upward-batches yearly-reports corrections recusals third-party-findings'
  .split(' ')
let folder, origin, server

const logFile = () => join(folder, 'simulator.log')
const log = () => existsSync(logFile()) ? readFileSync(logFile(), 'utf8') : ''
const refusals = () => log().split('\n').filter(line => / failed: |Unhandled/.test(line))

async function freePort() {
  const listener = createServer().listen(0, '127.0.0.1')
  await once(listener, 'listening')
  const { port } = listener.address()
  await once(listener.close(), 'close')
  return port
}

async function start(...settings) {
  origin = `http://127.0.0.1:${await freePort()}`
  rmSync(logFile(), { force: true })
  server = spawn('dotnet', [
    join(root, 'src/Qingjian.Host/bin/Release/Qingjian.Host.dll'), 'demo', `--Urls=${origin}`, `--Gateway:Port=${await freePort()}`,
    `--Storage:Folder=${folder}`, `--Web:Root=${join(root, 'web/dist')}`, ...settings,
    `--Demo:Simulator=${join(root, 'tools/Qingjian.Simulator/bin/Release/qj-simulator.dll')}`,
  ], { stdio: ['ignore', 'pipe', 'inherit'] })
  let said = ''
  server.stdout.setEncoding('utf8').on('data', text => said += text)
  await until('the demo city', () => said.includes('演示城市已经准备好') || server.exitCode !== null || refusals().length > 0, 1200)
  expect(refusals()).toEqual([])
  expect(log()).toContain('demo city is ready')
}

async function stop() {
  if (server?.kill()) await once(server, 'exit')
}

async function as(name, look) {
  const { page, context, take } = await openWindow({ origin })
  await page.request.post(`${origin}/api/session`, { headers: asPages, data: { name, password } })
  await page.goto(origin)
  await page.waitForSelector('.side-menu')
  const found = await look(page)
  expect(take()).toEqual([])
  await context.close()
  return found
}

async function emptyPages(page, name) {
  const found = []
  for (const entry of await page.locator('.side-menu .entry').all()) {
    await entry.dispatchEvent('click')
    await expect(entry).toHaveClass(/current/, { timeout: patience })
    await settled(page)
    const place = `${name} ${new URL(page.url()).pathname}`
    const [words] = await page.locator('main .state-box:visible .title, main .el-table__empty-text:visible').allInnerTexts()
    if (words && !mayBeEmpty.includes(place)) found.push(`${place}: ${words}`)
  }
  return found
}

async function thinMonths(page) {
  const day = back => new Date(Date.now() - back * 86_400_000).toISOString().slice(0, 10)
  const found = []
  for (const [kind, least] of Object.entries({ inspection: 12, complaint: 12, problem: 10, decision: 8 })) {
    const months = await Promise.all(Array.from({ length: 12 }, (_, at) => ask(page, `/api/past?state=${kind}&from=${day(30 * at + 29)}&to=${day(30 * at)}`)))
    if (months.filter(month => month.total > 0).length < least) found.push(`${kind} by month: ${months.map(month => month.total)}`)
  }
  return found
}

const totals = (names, query = '') => as('zhidui', page => Promise.all(names.map(async list => `${list} ${(await ask(page, `/api/${list}?${query}`)).total}`)))

async function startHere() {
  const { page, context, take } = await openWindow({ origin })
  await page.goto(origin)
  await page.getByRole('button', { name: '从这里开始' }).click()
  await page.waitForURL('**/complaints/*')
  await expect(page.getByRole('region', { name: '演示导览' })).toContainText('第 1 步')
  await expect(page.locator('main')).toContainText('大气 · 扬尘', { timeout: patience })
  await expect(page.locator('main')).not.toContainText('尚未在')
  await context.clearCookies()
  await page.goto(origin)
  await page.getByRole('link', { name: '手机端' }).click()
  await page.getByRole('button', { name: '演示：以执法人员' }).click()
  await page.getByText('给手机里的资料上锁').waitFor()
  await context.close()
  return take().filter(fault => !fault.startsWith('401 '))
}

async function touredCase(page) {
  const [row] = (await ask(page, '/api/cases?q=商州平湖矿业')).items
  const { papers } = await ask(page, `/api/cases/${row.id}`)
  const times = papers.map(paper => Date.parse(paper.issuedAt))
  expect(row.state).toBe('closed')
  expect((Math.max(...times) - Math.min(...times)) / 86_400_000).toBeGreaterThan(35)
  const [record] = (await ask(page, '/api/inspections?q=商州平湖矿业')).items
  const { signatures, content } = await ask(page, `/api/inspections/${record.id}`)
  expect([signatures.length, content.interviews.length]).toEqual([3, 1])
  const [transfer] = (await ask(page, '/api/crime-transfers?q=碧潭')).items
  const days = (await ask(page, `/api/crime-transfers/${transfer.id}`)).steps.map(step => step.at.slice(0, 10))
  expect(new Set(days).size).toBeGreaterThan(2)
  const { items } = await ask(page, '/api/credit-ratings?size=200')
  const lastYear = Math.max(...items.map(rating => rating.year))
  // In the last months of a year the imported decisions hardly reach into the year before.
  if (new Date().getMonth() < 9) expect(items.filter(rating => rating.year === lastYear && rating.level !== 'green')).not.toEqual([])
  return (await ask(page, '/api/episodes')).items.filter(episode => !episode.forecastSaid.startsWith('达到')).map(episode => episode.forecastSaid)
}

test.afterAll(async () => {
  await stop()
  if (folder) rmSync(folder, { recursive: true })
})

inOrder([
  ['the demo city gets ready without a refusal', async () => {
    folder = mkdtempSync(join(tmpdir(), 'qingjian-demo-'))
    await start()
    return []
  }],
  ['the sign-in page leads to the tour and to the phone', startHere],
  ['the toured case took weeks, and credit and warnings have their grounds', () => as('zhidui', touredCase)],
  ['the small desks have work', async () => (await totals(smallLists)).filter(total => total.endsWith(' 0'))],
  ['its past spreads over the months', () => as('zhidui', thinMonths)],
  ['the firm of the guided tour has one matter', async () => {
    const found = await totals(['complaints', 'clues', 'tasks', 'inspections', 'cases', 'publications'], 'q=商州平湖矿业')
    return found.filter(total => !total.endsWith(' 1'))
  }],
  ['no entry of a menu opens an empty page', async () => {
    const found = []
    for (const name of posts) found.push(...await as(name, page => emptyPages(page, name)))
    return found
  }],
  ['a second start doubles nothing', async () => {
    await until('the last of the offices', () => /ModelDesk (took|failed)/.test(log()), 1200)
    expect(refusals()).toEqual([])
    const before = await totals([...lists, ...smallLists])
    await stop()
    await start('--Demo:HistoryDays=0')
    expect(log()).not.toContain('tour is ready')
    expect(await totals([...lists, ...smallLists])).toEqual(before)
    return []
  }],
  ...manualStations(as),
])
