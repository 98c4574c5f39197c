// A question becomes a board, the board a weekly report, and the address of the report arrives at a mail server of the walk's own.
import { once } from 'node:events'
import { createServer } from 'node:net'
import { createInterface } from 'node:readline'
import { fill, picture, press } from './hands.mjs'
import { asPages, base, openWindow, patience, settled, signIn, visit } from './house.mjs'
import { nameless, overlaps, rawText } from './looks.mjs'
import { walk } from './stations.mjs'

/** Takes mails, and tells the text of each. */
async function mailServer() {
  const server = createServer(line => {
    let letter
    line.on('error', () => {}).write('220 ready\r\n')
    createInterface({ input: line, crlfDelay: Infinity }).on('error', () => {}).on('line', said => {
      if (letter && said !== '.') return letter.push(said)
      if (letter) server.emit('mail', Buffer.from(letter.slice(letter.indexOf('')).join(''), 'base64').toString())
      letter = said === 'DATA' ? [] : undefined
      line.write(letter ? '354 go on\r\n' : said === 'QUIT' ? '221 bye\r\n' : '250 taken\r\n')
    })
  })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  return server
}

const post = (page, path, data) => page.request.post(base + path, { headers: asPages, data, failOnStatusCode: true })

async function pick(page, label, option) {
  await page.locator('.el-select', { has: page.getByLabel(label, { exact: true }) }).click()
  await page.getByRole('option', { name: option, exact: true }).click()
}

async function run() {
  const server = await mailServer()
  const office = await openWindow()
  await signIn(office.page, 'xitong')
  const settings = { host: '127.0.0.1', port: server.address().port, from: 'qingjian@example.test' }
  await post(office.page, '/api/messages/channels', { version: 0, kind: 'email', name: '报告邮件', enabled: true, settings, quietPasses: 'none' })
  await office.context.close()

  const { page, context, faults } = await openWindow()
  await signIn(page, 'jianguan')
  await post(page, '/api/complaints', { channel: 'cityLine', kind: 'noise', division: '611025', place: '永安路夜市', text: '半夜还很吵' })
  await visit(page, '/boards')
  await page.getByRole('region', { name: '信访举报', exact: true }).first().locator('b a').click()
  await page.getByText('永安路夜市').first().waitFor()
  await visit(page, '/boards/yearly')
  await page.getByRole('heading', { name: '执法工作年报' }).waitFor()
  if ((await page.innerText('main')).split('不按0计').length > 2) faults.push('the note on incomplete records is repeated')
  await page.getByRole('navigation', { name: '统计视图' }).getByRole('link', { name: '自助分析' }).click()
  await pick(page, '数据', '信访举报')
  await page.getByRole('radiogroup', { name: '比较' }).getByText('上期').click()
  await page.getByText(/按区县看，.*最高/).waitFor()
  await page.waitForURL(/dataset=complaints.*compare=before/)
  await picture(page, 'analysis')
  await page.getByRole('row', { name: /^镇安县/ }).getByRole('link').first().click()
  await page.getByText('永安路夜市').first().waitFor()
  await page.goBack()

  await press(page, '添加到看板')
  await page.getByLabel('看板名称').fill('举报一览')
  await press(page, '保存')
  await page.getByRole('button', { name: '编排' }).click()
  await press(page, '添加总览板块')
  await page.getByRole('menuitem', { name: '我的待办' }).click()
  await page.getByRole('group', { name: '第2块' }).getByLabel('前移').press('Enter')
  if (!await page.getByRole('group', { name: '第1块' }).locator(':focus').count()) faults.push('a piece that is moved loses the focus')
  faults.push(...await overlaps(page), ...await nameless(page))
  await press(page, '保存')

  await page.getByRole('button', { name: '定时报告' }).click()
  await page.getByLabel('邮箱').waitFor()
  await page.getByText('每周', { exact: true }).click()
  await fill(page, '邮箱', 'jianguan@example.test')
  const [[mail]] = await Promise.all([once(server, 'mail', { signal: AbortSignal.timeout(patience) }), press(page, '开始')])
  server.close()
  await visit(page, new URL(/http\S+/.exec(mail)[0]).pathname)
  const saved = page.waitForEvent('download')
  await press(page, '下载 Word')
  await saved
  await page.getByRole('heading', { name: /举报一览（.*至/ }).waitFor()
  await settled(page)
  faults.push(...await rawText(page))
  await context.close()
  return faults
}

walk('a question of the report builder arrives as a scheduled mail', run)
