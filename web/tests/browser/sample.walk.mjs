// A visit that takes a sample and measures noise, and the way from the laboratory's report to the forms of the case.
// Only what the program cannot know is typed.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { dispatch, openHouse, password } from './field/ownHouse.mjs'
import { camera, openPhone } from './field/phone.mjs'
import { atDoor, checkGroups, read } from './field/steps.mjs'
import { choose, doAct, fill, picture, press, setDay, submit, tick, today } from './hands.mjs'
import { asPages, openWindow, settled, useBrowser } from './house.mjs'
import { confirmEach, drawScan, recognise } from './scans.mjs'

let folder, house, phone

test.afterAll(async () => {
  await Promise.all([phone?.kill(), house?.kill()])
  if (folder) rmSync(folder, { recursive: true, maxRetries: 5 })
})

async function takeSample() {
  const { page } = phone
  await phone.tap('测量、采样')
  await page.getByLabel('添加测量').selectOption('noise')
  await page.getByLabel('执行标准和声环境功能区').selectOption({ index: 1 })
  // The level is within the limit by night too, so that the walk does not depend on the hour.
  for (const [label, text] of [['等效声级', '38.4'], ['测前校准', '93.8'], ['测后校准', '93.9'], ['背景值', '25'], ['风速', '1.5']]) await phone.type(label, text)
  await phone.picture('sample-noise')
  await phone.tap('手填样品')
  await phone.type('样品编号', 'w270105-01')
  await phone.type('封条号', 'F7')
  for (const word of ['窑尾', '二氧化硫', '吸收瓶', '避光']) {
    await phone.tap(word)
    await page.locator('.chip[aria-pressed=true]', { hasText: word }).waitFor()
  }
  await page.getByLabel('样品编号').evaluate(box => box.closest('section').scrollIntoView())
  await phone.picture('sample-bottle')
  await phone.tap('完成')
}

async function visitAndSeal() {
  const { page } = phone
  const shoot = await camera(folder, page)
  await phone.tap('检查要点')
  await phone.tap('已到达，开始检查')
  await phone.give('拍摄两人亮证', shoot.photo())
  await page.getByText('两部手机互相扫码').waitFor({ state: 'detached' })
  await atDoor(phone)
  await checkGroups(phone, async number => {
    if (number > 1) return
    await phone.give('拍照', shoot.photo())
    await page.locator('a.exhibit', { hasText: '厂区大门' }).waitFor()
  })
  await page.getByLabel('返回').click()
  await takeSample()
  await phone.tap('现场情况和结论')
  await phone.picture('sample-conclusion')
  await phone.tap('待监测结果，阅读全文')
  const text = await page.locator('article').innerText()
  for (const words of ['待监测结果确定', '样品编号W270105-01', '吸收瓶', '王川（环保负责人）在场', '背景值 25']) expect(text).toContain(words)
  expect(text).not.toContain('未发现违法行为')
  await read(phone)
  for (let signed = 0; signed < 3; signed++) {
    await phone.sign()
    await page.getByText('已签').nth(signed).waitFor()
  }
  await phone.tap('封存笔录')
  await phone.see('已有回执')
  await phone.picture('sample-sealed')
  await phone.tap('交接样品 W270105-01')
  await phone.see('执法人员保管')
}

const upload = (page, name) =>
  page.locator('.el-dialog:visible input[type=file]').setInputFiles({ name, mimeType: 'application/pdf', buffer: Buffer.from(`%PDF-1.4\n%${name}\n%%EOF`) })

async function readReport(page) {
  const scan = await drawScan(page, ['报告编号：监字第1号', '监测单位：市监测站', '样品编号：W270105-01', '废气监测结果（单位：mg/m³）'],
    [['监测项目', '检出限', '监测结果', '标准限值'], ['含氧量（%）', '/', '10', '/'], ['二氧化硫', '0.03', '900', '100']])
  const dialog = await recognise(page, '识别监测报告', scan)
  await expect(dialog.getByRole('button', { name: '填入登记表' })).toBeDisabled()
  await expect(dialog.getByRole('group', { name: '存疑' })).toContainText('识别为 900')
  await picture(page, 'sample-recognised')
  await confirmEach(dialog, { 二氧化硫: '900' })
  await expect(dialog.locator('aside')).toContainText('超标')
  await expect(dialog.getByRole('heading', { level: 2 })).toContainText('二氧化硫超标')
  await expect(dialog.getByRole('region', { name: '后续处理' })).toContainText('提出立案')
  await picture(page, 'sample-confirmed')
  await dialog.getByRole('button', { name: '填入登记表' }).click()
  await expect(page.getByLabel('二氧化硫的结果')).toHaveValue('900')
  await expect(page.getByLabel('二氧化硫的实测氧含量')).toHaveValue('10')
}

async function reportAndFile(page) {
  await doAct(page, '登记结果', async () => {
    await readReport(page)
    await fill(page, '资质认定证书', '222712050001')
    await setDay(page, '证书有效期至', '2030-12-31')
    await picture(page, 'sample-report')
  }, '登记结果')
  await page.getByRole('button', { name: '提出立案' }).waitFor()
  await picture(page, 'sample-exceeded')
  await doAct(page, '制作告知书', async () => {
    await page.getByText('二、超标情况').waitFor()
    await picture(page, 'sample-notice')
  }, '制作告知书')
  await doAct(page, '告知当事人', () => upload(page, '签收页.pdf'), '告知当事人')
  await press(page, '提出立案')
  await page.waitForURL(/\/clues\/\w+\/case$/)
  await settled(page)
}

/** Files the case and chooses its basis without the pages, and returns the case's address. */
async function fileCase(clueId) {
  const [officer, lead, head] = [await house.desk('zhifa1'), await house.desk('zhidui'), await house.desk('juzhang')]
  const draft = await officer(`/api/clues/${clueId}/case-draft`)
  const conditions = { primaFacie: true, punishable: true, ownJurisdiction: true, withinLimitation: true }
  const { id } = await officer(`/api/clues/${clueId}/case`, { causeCode: draft.verdictCause ?? draft.suggestedCauses[0], reason: draft.reason, conditions })
  const take = async (who, act, body) => who(`/api/cases/${id}/${act}`, { ...body, version: (await who(`/api/cases/${id}`)).case.version })
  await take(lead, 'endorse-filing', { opinion: '同意。' })
  await take(head, 'approve-filing', { opinion: '同意立案。' })
  await take(officer, 'begin-investigation', { noConflict: true })
  const { candidates } = await officer(`/api/cases/${id}/choices`)
  await take(officer, 'basis', { key: candidates.find(one => one.inForceOnActDay).key, reason: '行为时有效' })
  return `/cases/${id}`
}

async function usePrefilledForms(page) {
  const originOf = field => page.locator(`.form-field[data-field=${field}]:visible .origin`)
  await doAct(page, '登记采样情况', async () => {
    await expect(page.locator('.el-dialog:visible .fixed')).toContainText('222712050001')
    await picture(page, 'sample-sampling')
    for (const word of ['点位符合', '上岗资格', '资质认定的范围']) await tick(page, word)
  }, '登记采样情况')
  await doAct(page, '责令改正', () => setDay(page, '改正期限', today()), '责令改正')
  await page.locator('.papers tr', { hasText: '责令改正' }).getByRole('button', { name: '送达', exact: true }).click()
  await expect(originOf('receiver')).toContainText('取自现场检查笔录')
  await picture(page, 'sample-service')
  await fill(page, '送达地点', '厂区办公楼')
  await expect(originOf('place')).toHaveCount(0)
  await submit(page, '送达')
  await doAct(page, '制作询问笔录', () => choose(page, '被询问人是'), '制作询问笔录')
  await page.waitForURL(/\/interviews\//)
  await expect(page.getByLabel('被询问人姓名')).toHaveValue('王川')
  await expect(originOf('duty')).toContainText('取自现场检查笔录')
  await picture(page, 'sample-interview')
}

test('phone: a sample waits for its result, and an exceedance leads to the notice, the filing form and prefilled forms', async ({ browser }) => {
  const faults = []
  folder = mkdtempSync(join(tmpdir(), 'qingjian-sample-'))
  house = await openHouse(folder)
  const ask = await house.desk('zhidui')
  const [task] = await dispatch(ask, 1)
  phone = await openPhone(join(folder, 'phone'), `http://localhost:${house.port}`, { faults })
  await phone.signIn('zhifa1')
  await phone.choosePin()
  await phone.stocked()
  await visitAndSeal()
  expect((await ask(`/api/tasks/${task.id}`)).state).toBe('awaitingResults')

  useBrowser(browser)
  const { page, context, take } = await openWindow({ origin: house.base })
  await context.request.post(`${house.base}/api/session`, { data: { name: 'zhifa1', password }, headers: asPages })
  const [sample] = await ask('/api/samples/of-bottle?code=W27010501')
  await page.goto(`${house.base}/samples/${sample.id}`)
  await reportAndFile(page)
  const clueId = page.url().split('/').at(-2)
  await page.goto(`${house.base}/inspections/${sample.inspectionId}`)
  await page.getByRole('link', { name: 'W270105-01' }).scrollIntoViewIfNeeded()
  await settled(page)
  await picture(page, 'sample-record')
  expect((await ask(`/api/tasks/${task.id}`)).found).toBe(true)
  await page.goto(house.base + await fileCase(clueId))
  await usePrefilledForms(page)
  expect([...faults, ...take()]).toEqual([])
})
