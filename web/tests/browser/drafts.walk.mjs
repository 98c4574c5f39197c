// A mock of a language model lies in an answer of law, in a reply and in the facts of a case. Nothing is taken over until each mark is decided.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { expect, test } from '@playwright/test'
import { picture, press } from './hands.mjs'
import { patience, settled, sizes, visit } from './house.mjs'
import { ask, expectText, inOrder, openLine } from './stations.mjs'
import { inspect, send, take } from './visits.mjs'

const simulator = fileURLToPath(new URL('../../../tools/Qingjian.Simulator/bin/Release/qj-simulator.dll', import.meta.url))
const { desk, walks } = openLine()
const soon = expect.configure({ timeout: patience })
const firm = '演示山阳松涧钢铁有限公司'
const violation = '约200吨矿粉露天堆放，没有遮盖。'
let mock, address, task
test.afterAll(() => mock?.kill())

const says = body => fetch(`${address}/answer`, { method: 'PUT', body })
const button = (page, name) => page.getByRole('button', { name, exact: true }).filter({ visible: true }).first()
const decide = (page, mark, choice) => page.locator('.checked li', { has: page.locator('b', { hasText: mark }) }).getByText(choice, { exact: true }).click()

async function pictures(page, name) {
  for (const size of [{ width: 390, height: 844 }, sizes.office]) {
    await page.setViewportSize(size)
    await settled(page)
    await picture(page, `drafts/${name}-${size.width}`)
  }
}

async function setAssistant(enabled) {
  const page = await desk('xitong')
  const { state: { version } } = await ask(page, '/api/settings/assistant')
  await send(page, 'PUT', '/api/settings/assistant', { version, enabled, address: enabled ? `${address}/v1` : '', model: 'mock' })
}

async function connect() {
  mock = spawn('dotnet', [simulator, 'model', '--port', '0', '--for', '3600'])
  address = /http:\/\/[\d.:]+/.exec(await once(mock.stdout, 'data'))[0]
  await setAssistant(true)
}

async function question() {
  const page = await desk('zhidui')
  await visit(page, '/statutes')
  await says('依据《生态环境行政处罚办法》第七十条，可以每日按罚款数额的3%加处罚款，最高**50万元**。\n依据该办法第一百二十条，还可以停电。')
  await page.getByLabel('法规问题').fill('企业到期不交罚款怎么办？')
  await press(page, '提问')
  await expectText(page, '没有第120条', '还有 2 处待处理', '百分之三')
  await decide(page, '第一百二十条', '删去整句')
  await soon(button(page, '采用并复制')).toBeDisabled()
  await button(page, '3%').click()
  await pictures(page, 'question')
  await decide(page, '50万元', '改正')
  await page.getByLabel('第1处改为').fill('不超过罚款的数额')
  await press(page, '采用并复制')
  await soon(page.locator('.taken')).toHaveText(/最高不超过罚款的数额。$/)
}

async function reply() {
  const [page, officer] = [await desk('zhidui'), await desk('zhifa2')]
  const order = { channel: 'letter', kind: 'dust', division: '611024', place: '厂区南门', text: `${firm}的料场起灰。` }
  const at = `/complaints/${(await send(page, 'POST', '/api/complaints', order)).id}`
  const { enterpriseId, officers } = await ask(page, `/api${at}/proposal`)
  const [lead, second] = ['陶雨桐', '钱春'].map(name => officers.find(one => one.name === name).personId)
  await take(page, `/api${at}`, 'accept-dispatch', { matter: '料场起灰', enterpriseId, lead, second })
  task = `/api/tasks/${(await ask(page, `/api${at}/progress`)).task.id}`
  await take(officer, task, 'accept')
  await inspect(officer, task, violation)
  await visit(page, at)
  await says(`您好！我局到${firm}检查，发现约二百吨矿粉露天堆放。已罚款十万元。`)
  await press(page, '请助手起草')
  await decide(page, '十万元', '删去整句')
  await button(page, '替换已有文字').click()
  await soon(page.getByRole('textbox', { name: '答复' })).toHaveValue(/^您好！我局到.*堆放。$/)
  await pictures(page, 'reply')
  await press(page, '撤销填入')
  await soon(page.getByRole('textbox', { name: '答复' })).toHaveValue(/现答复如下/)
}

async function facts() {
  const page = await desk('zhifa2')
  const { clues: [clue] } = await ask(page, task)
  const conditions = { primaFacie: true, punishable: true, ownJurisdiction: true, withinLimitation: true }
  const file = `/cases/${(await send(page, 'POST', `/api/clues/${clue.id}/case`, { causeCode: 'V031', reason: '现场检查属实。', conditions })).id}`
  await take(await desk('zhidui'), `/api${file}`, 'endorse-filing', { opinion: '同意。' })
  await take(await desk('juzhang'), `/api${file}`, 'approve-filing', { opinion: '同意立案。' })
  await take(page, `/api${file}`, 'begin-investigation', { noConflict: true })
  await visit(page, file)
  await button(page, '认定违法事实').click()
  const field = page.locator('[data-field=facts] textarea')
  await field.fill('自己写的一句。')
  await says(`${firm}将约200吨矿粉露天堆放，占地600平方米。负责人李志强在场。`)
  await button(page, '请助手起草').click()
  await decide(page, '600平方米', '确认无误')
  await pictures(page, 'facts')
  await decide(page, '李志强', '删去')
  await button(page, '追加到已有文字之后').click()
  await soon(field).toHaveValue(/^自己写的一句。\n.*600平方米。负责人在场。$/)
  await pictures(page, 'filled')
  await press(page, '认定违法事实')
  await expectText(page, '占地600平方米', '采用助手的草稿')
}

inOrder(walks([
  ['the administrator names the mock', connect],
  ['an invented article and amount are marked in an answer of law', question],
  ['a reply loses its invented fine', reply],
  ['drafted facts are added to what was typed', facts],
  ['the assistant is switched off', () => setAssistant(false)],
]))
