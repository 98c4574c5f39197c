// Papers on the spot, as an officer makes and serves them.
import { until } from '../stations.mjs'

/** From the list of tasks and back to it: waits until the wording of orders is on the phone. */
export async function stockedForOrders(phone) {
  await phone.tap('送达文书')
  await phone.see('责令改正的条文已存入手机')
  await phone.page.getByRole('link', { name: '返回' }).click()
}

/** So many people sign the receipt, one after the other. */
export async function signReceipt(phone, count) {
  for (let signed = 0; signed < count; signed++) {
    if (signed > 0) await phone.page.getByText('已签', { exact: true }).nth(signed - 1).waitFor()
    await phone.page.getByRole('img', { name: '签名区' }).evaluate(pad => pad.scrollIntoView({ block: 'center' }))
    await phone.sign()
  }
  await phone.see('已送达')
}

async function fillEmpty(phone, fields) {
  for (const [label, text] of fields) {
    const box = phone.page.getByLabel(label).first()
    if (await box.count() > 0 && !await box.inputValue()) await phone.type(label, text)
  }
}

/** From the sealed record and back to it. The party signs itself, unless `clerk` names who takes the order for it. */
export async function orderOnSite(phone, { cause = '危废', demand = '将现存危险废物交有许可证的单位处置', fact = '', clerk } = {}) {
  const { page } = phone
  await phone.tap('当场责令改正')
  await page.getByLabel('改正内容').waitFor()
  if (await page.getByText('请对照营业执照选择').count() > 0) await phone.exactly('个体工商户')
  await page.getByLabel(/住所|住址|经营场所/).waitFor()
  await fillEmpty(phone, [[/法定代表人|负责人|经营者/, '丁大山'], [/住所|住址|经营场所/, '商州区沙河子桥北']])
  await page.getByLabel('违法行为').fill(cause)
  await page.locator('.ground').first().click()
  if (!await page.getByLabel('该项的事实').inputValue()) await page.locator('.sentence', { hasText: fact }).first().click()
  await phone.picture('order-facts')
  await phone.type('改正内容', demand)
  await phone.exactly('15 日')
  await page.getByLabel('改正期限').waitFor()
  await phone.picture('order-form')
  await phone.tap('生成决定书')
  await phone.see('三、救济途径和期限')
  await phone.picture('order-text')
  await phone.tap('交给对方签收')
  await phone.see(/签收人|别人代收/)
  if (await page.getByText('别人代收').count() > 0) await phone.tap('别人代收')
  await (clerk ? phone.exactly('负责收件的人') : page.locator('.chip').first().click())
  if (clerk) await phone.type('部门和职务', '办公室主任')
  await page.locator('.chip[aria-pressed=true]').waitFor()
  await fillEmpty(phone, [['收件人姓名', clerk ?? '丁大山']])
  await phone.tap('去签名')
  await phone.see('签字只表示收到')
  await phone.picture('serve')
  await signReceipt(phone, 3)
  await phone.tap('完成')
}

/** The latest order, once the server has one. */
export async function orderArrived(ask) {
  await until('the order', async () => (await ask('/api/site-orders')).total > 0, 180)
  return (await ask('/api/site-orders')).items[0]
}
