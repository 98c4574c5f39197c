// Papers on the spot without a network: a notice that is left, a sketch, and an order that somebody takes for the party.
import { mkdtempSync, rmSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { enactOrderForm } from './field/orderForm.mjs'
import { dispatch, openHouse, openWire, password } from './field/ownHouse.mjs'
import { camera, openPhone, pictures } from './field/phone.mjs'
import { orderArrived, orderOnSite, signReceipt, stockedForOrders } from './field/serve.mjs'
import { answer, arrive, atDoor, conclude, read } from './field/steps.mjs'
import { until } from './stations.mjs'

let folder, house, wire, phone, ask, task, secondTask, shoot
const faults = []
const save = async (path, name) => writeFile(join(pictures, name), await ask(path))

async function draw(tool, [from, ...further], label) {
  const { page } = phone
  await phone.exactly(tool)
  const { x, y } = await page.getByRole('img', { name: '绘图区' }).boundingBox()
  await page.mouse.move(x + from[0], y + from[1])
  await page.mouse.down()
  for (const point of further) await page.mouse.move(x + point[0], y + point[1])
  await page.mouse.up()
  await phone.type(`标注刚画的${tool}`, label)
}

async function signAndSeal() {
  await read(phone)
  for (let signed = 0; signed < 3; signed++) {
    await phone.sign()
    await phone.page.getByText('已签').nth(signed).waitFor()
  }
  await phone.tap('封存笔录')
}

async function bringExport(browser) {
  await phone.page.locator('.strip').click()
  const [download] = await Promise.all([phone.page.waitForEvent('download'), phone.tap('导出加密文件')])
  await download.saveAs(join(folder, 'export.qjx'))
  await phone.page.getByLabel('返回').click()
  const page = await browser.newPage()
  await page.request.post(`${house.base}/api/session`, { data: { name: 'zhidui', password }, headers: { 'x-requested-with': 'qingjian' } })
  await page.goto(`${house.base}/notebooks`)
  await page.getByRole('button', { name: '导入手机记录' }).click()
  await page.getByRole('dialog').locator('input[type=file]').setInputFiles(join(folder, 'export.qjx'))
  await page.getByRole('button', { name: '导入', exact: true }).click()
  await page.getByRole('dialog').waitFor({ state: 'hidden' })
  await page.close()
}

test.describe.configure({ mode: 'serial' })
test.afterEach(async () => { if (test.info().status !== 'passed') await phone?.picture('on-the-spot-failed') })
test.afterAll(async () => {
  await Promise.all([phone?.kill(), house?.kill(), wire?.close()])
  if (folder) rmSync(folder, { recursive: true, maxRetries: 5 })
})

test('phone: a paper is taken along and left before a witness, and the browser ends in between', async () => {
  folder = mkdtempSync(join(tmpdir(), 'qingjian-spot-'))
  house = await openHouse(folder)
  wire = await openWire(house.port)
  ask = await house.desk('zhidui')
  const tasks = await dispatch(ask, 2)
  task = tasks[0]
  secondTask = tasks[1]
  phone = await openPhone(join(folder, 'phone'), wire.base, { faults })
  await phone.signIn('zhifa1')
  await phone.choosePin()
  await phone.stocked()
  await stockedForOrders(phone)
  await phone.tap(/已携带 [1-9]/)
  shoot = await camera(folder, phone.page)
  wire.cut()

  await phone.picture('papers')
  await phone.tap('行政检查通知书')
  await phone.exactly('本人或者单位负责人')
  await phone.type('收件人姓名', '赵雨')
  await phone.type('送达地点', '厂区办公楼')
  await phone.page.getByLabel('另一名送达人').selectOption(task.crew[1].name)
  await phone.tap('对方拒收')
  await phone.type('拒收理由', '称须请示董事会')
  await phone.tap('去签名')
  await phone.see('留置送达须有见证人')
  await phone.type('见证人姓名', '张守义')
  await phone.type('见证人的单位和职务', '沙河子村委会主任')
  await phone.give('拍摄文书', shoot.photo())
  await phone.see('移除照片')
  await phone.picture('left')

  const path = new URL(phone.page.url()).pathname
  await phone.kill()
  await phone.start(path)
  await phone.unlock()
  await phone.tap('去签名')
  await signReceipt(phone, 3)
  await phone.see('联网后自动上传')
  await phone.picture('served')
})

test('phone: a sketch is drawn, changed, read and sealed with the record', async () => {
  await arrive(phone, task)
  await phone.give('拍摄两人亮证', shoot.photo())
  await atDoor(phone)
  await answer(phone, shoot, '石灰石露天堆放约 200 吨，没有覆盖')
  await phone.tap('现场勘查示意图')
  await draw('房屋场地', [[30, 40], [260, 220]], '原料堆场')
  await draw('道路河沟', [[10, 300], [120, 285], [200, 305], [345, 290]], '丹江')
  await phone.tap('存入笔录')
  await phone.tap('已存入笔录')
  await draw('问题点', [[140, 130]], '露天石灰石')
  await draw('流向', [[260, 200], [320, 280]], '雨水')
  await phone.picture('sketch')
  await phone.tap('存入笔录')
  await conclude(phone, true)
  await expect(phone.page.getByRole('img', { name: '现场勘查示意图' })).toHaveCount(1)
  await signAndSeal()
})

async function numberAndFormComeFromTheServer(path) {
  await enactOrderForm(await house.desk('fagui'))
  await phone.page.goto(wire.base + path)
  await phone.unlock()
  phone.page.once('dialog', dialog => dialog.accept())
  await phone.tap('另作一份')
  await phone.type('文号', '演环责改[2027]1号')
  await phone.tap('生成决定书')
  await phone.see('手工填写会造成重号')
  await phone.picture('order-typed-number')
  await phone.type('文号', '')
  await phone.tap('生成决定书')
  await phone.see(/^演环责改〔\d{4}〕\d+号$/)
  await phone.picture('order-on-form')
  await phone.see('等证据为凭')
  await phone.page.pdf({ path: join(pictures, 'site-order-on-form.pdf'), preferCSSPageSize: true })
}

async function refusedHandoverIsShown() {
  await phone.page.goto(`${wire.base}/field/samples/W001`)
  await phone.unlock()
  await phone.page.getByLabel('接收人').fill('司机老王')
  await phone.tap('不在名录中')
  await phone.tap('登记交接')
  await phone.tap('有记录未被接收')
  await phone.see('尚无该瓶号的样品')
  await phone.picture('refused')
  await phone.exactly('更正')
  await phone.picture('refused-correction')
  await phone.page.getByLabel('瓶号').fill('W002')
  await phone.tap('保存并上传')
  await phone.see('W002')
}

test('phone: an order is taken for the party, and all of it reaches the office once, by export and by network', async ({ browser }) => {
  await orderOnSite(phone, { cause: '扬尘 密闭', demand: '将露天堆放的石灰石入库或者严密覆盖', fact: '石灰石', clerk: '王川' })
  await phone.picture('sealed')
  await phone.tap('当场责令改正')
  await phone.see('三、救济途径和期限')
  await phone.see('石灰石露天堆放')
  expect(await phone.page.getByText('除尘器未运行').count()).toBe(0)
  const orderPath = new URL(phone.page.url()).pathname
  const shown = (await phone.page.locator('article .written').allInnerTexts()).join('\n')
  await phone.page.pdf({ path: join(pictures, 'site-order-printed.pdf'), preferCSSPageSize: true })
  await bringExport(browser)
  expect([(await ask('/api/site-orders')).total, (await ask('/api/phone-services')).total]).toEqual([1, 1])
  // The sign-in does not outlast a browser that was ended.
  await phone.context.clearCookies()
  wire.down = false
  await phone.tap('登录已过期')
  await phone.signIn('zhifa1')

  await phone.see('已全部上传')
  expect([(await ask('/api/site-orders')).total, (await ask('/api/phone-services')).total]).toEqual([1, 1])
  const order = await orderArrived(ask)
  expect(order).toMatchObject({ state: 'open', doubts: null, receiver: '王川', relation: '负责收件的人，办公室主任' })
  const paper = `/api/papers/${(await ask(`/api/site-orders/${order.id}`)).papers[0].id}`
  expect((await ask(paper)).lines.map(line => line.text).join('\n')).toBe(shown)
  const [left] = (await ask('/api/phone-services')).items
  expect((await ask(`/api/papers/${left.paperId}`)).service).toMatchObject({ method: 'left', witness: '张守义（沙河子村委会主任）', proofFileId: left.receiptId })
  await until('the record', async () => (await ask(`/api/tasks/${task.id}`)).state === 'feedback')
  const sheets = `/api/inspections/${(await ask(`/api/tasks/${task.id}`)).inspectionId}/sheets`
  expect(await ask(sheets)).toEqual(['现场勘查示意图'])
  await save(`${sheets}/0`, 'sketch.docx')
  await save(`${paper}/docx`, 'site-order.docx')
  await save(`/api/files/${left.receiptId}`, 'receipt-left.jpg')
  await save(`/api/files/${order.receiptId}`, 'receipt-signed.jpg')

  await numberAndFormComeFromTheServer(orderPath)
  await refusedHandoverIsShown()

  await phone.page.setViewportSize({ width: 1440, height: 900 })
  for (const [name, path, text] of [['orders', '/site-orders', order.number], ['order', `/site-orders/${order.id}`, '登记复查'],
    ['receipt', `/phone-services/${left.id}`, '称须请示董事会']]) {
    await phone.page.goto(wire.base + path)
    await phone.see(text)
    if (name === 'order') await phone.page.getByText('更正', { exact: true }).first().waitFor()
    await phone.picture(`office-${name}`)
  }
  expect(faults).toEqual([])
})

test('phone: a notebook with a damaged note is refused, corrected in a copy, signed again and filed', async () => {
  await phone.page.setViewportSize({ width: 390, height: 844 })
  const id = (await arrive(phone, secondTask)).split('/').pop()
  wire.cut()
  await phone.give('拍摄两人亮证', shoot.photo())
  await atDoor(phone)
  await answer(phone, shoot, '石灰石露天堆放')
  await conclude(phone, true)
  await signAndSeal()
  await phone.see('笔录已封存')
  await phone.page.evaluate(async notebookId => {
    const result = request => new Promise(done => { request.onsuccess = () => done(request.result) })
    const store = (await result(indexedDB.open('qingjian-field'))).transaction(['notebooks', 'notes'], 'readwrite')
    const { count } = await result(store.objectStore('notebooks').get(notebookId))
    await result(store.objectStore('notes').put({ notebookId, n: count, sealed: new Uint8Array(40) }))
  }, id)
  wire.down = false
  await phone.see('损坏')
  await phone.picture('notebook-refused')
  await phone.page.locator('.strip').click()
  await phone.see('手机中的记录')
  await phone.picture('notebook-refused-list')

  phone.page.once('dialog', dialog => dialog.accept())
  await phone.page.locator('.note', { hasText: '损坏' }).getByRole('button', { name: '更正' }).click()
  await phone.see('未能复制')
  const copy = new URL(phone.page.url()).pathname.split('/')[3]
  await conclude(phone, true)
  await signAndSeal()
  await phone.see('证据已上传，已有回执')
  await ask(`/api/notebooks/${copy}/adopt`, { version: (await ask(`/api/notebooks/${copy}`)).version, reason: '原记录在手机里损坏' })
  expect((await ask(`/api/tasks/${secondTask.id}`)).state).toBe('feedback')
  await phone.page.locator('.strip').click()
  await expect(phone.page.getByText('损坏')).toHaveCount(0)
  expect(faults).toEqual([])
})
