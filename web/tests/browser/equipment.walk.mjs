// A device from its registration to a stranger's phone: its calibration has lapsed, so the counter keeps it and the label says why.
import { choose, doAct, fill, inDays, picture, press, setDay, submit } from './hands.mjs'
import { asPages, base, openWindow, settled, signIn, visit } from './house.mjs'
import { overlaps, rawText } from './looks.mjs'
import { walk } from './stations.mjs'

async function run() {
  const { page, context, faults } = await openWindow()
  const [lapsed, plain] = ['A', 'B'].map(letter => `W${letter}-${Date.now() % 1e6}`)
  await signIn(page, 'zhidui')
  await visit(page, '/equipment')
  await press(page, '登记装备')
  await page.locator('.el-dialog:visible').waitFor()
  await choose(page, '种类', '多参数气体检测仪')
  await fill(page, '型号', '演示 QT-9')
  await choose(page, '所属单位', '市执法支队')
  await fill(page, '装备编号', lapsed)
  await submit(page, '登记')
  await doAct(page, '登记检定', async () => {
    await fill(page, '证书编号', '演计0001号')
    await fill(page, '检定机构', '演示市计量测试所')
    await setDay(page, '检定日期', inDays(-370))
    await setDay(page, '有效期至', inDays(-5))
  }, '登记检定')
  await press(page, '编辑型号资料')
  await page.locator('.el-dialog:visible').waitFor()
  await fill(page, '故障排除', '读数不归零：在洁净空气中校零')
  await submit(page, '保存')
  const [file, address] = [new URL(page.url()).pathname, await page.getByLabel('打开扫码档案页').getAttribute('href')]

  const [{ id: organisationId }] = await (await page.request.get(`${base}/api/equipment/holders`)).json()
  await page.request.post(`${base}/api/equipment`,
    { headers: asPages, data: { kindCode: 'B06', model: '演示 CJ-9', organisationId, number: plain } })
  await visit(page, '/equipment/lending')
  for (const label of [address, plain.toLowerCase(), address]) {
    await page.keyboard.insertText(label)
    await page.keyboard.press('Enter')
  }
  await page.getByLabel('借用人').click()
  await page.getByRole('option', { name: '秦雪峰' }).click()
  await press(page, '全部借出')
  await page.getByText('已借出 1 件；1 件未借出').waitFor()
  await page.getByText('请登记检定后再借出').waitFor()
  await picture(page, 'equipment-lending')

  const phone = await openWindow({ size: { width: 390, height: 844 } })
  const counted = phone.page.waitForResponse(/\/scans$/)
  await phone.page.goto(address)
  await phone.page.getByText('当前测得的数值不能作为证据').waitFor()
  await phone.page.getByText('在洁净空气中校零').waitFor()
  await counted
  await phone.page.reload()
  await settled(phone.page)
  await picture(phone.page, 'equipment-scanned')
  faults.push(...phone.faults, ...await overlaps(phone.page), ...await rawText(phone.page))
  await phone.context.close()

  await visit(page, file)
  await page.getByText('扫码 1 次').waitFor()
  await context.close()
  return faults.filter(fault => !/^422 POST .*\/lend$/.test(fault))
}

walk('a scanned label shows a lapsed calibration', run)
