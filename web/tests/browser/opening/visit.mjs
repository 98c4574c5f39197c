// From a pasted order of 12345 to the proposed filing: a workshop outside the register sprays paint in the open. All names and numbers are invented.
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { camera, handsOn } from '../field/phone.mjs'
import { signReceipt } from '../field/serve.mjs'
import { read } from '../field/steps.mjs'
import { doAct, inDays, openStep, picture, press, submit } from '../hands.mjs'
import { settled, visit } from '../house.mjs'

export const workshop = {
  name: '军旺木门加工厂', owner: '胡军旺', creditCode: '92430624MA4L7X2K8E', identity: '11010519491231002X', village: '洋沙湖镇长康村6组',
}

/** Whoever dispatches pastes the order and sends the two officers that the page proposes. `county` is its name, as in 湘阴县. */
export async function dispatchOrder(page, { county, party = workshop, number = 'SL2027010400123' }) {
  await visit(page, '/complaints')
  await press(page, '登记举报')
  await page.getByLabel('粘贴工单').fill([
    '12345热线工单', `工单编号：${number}`, '来电人：周某', '联系电话：13900001234', `事发地点：${county}${party.village}`,
    '反映内容：一家木门加工厂在院里露天喷漆，油漆气味刺鼻。', `办理期限：${inDays(7)} 17:00`,
  ].join('\n'))
  await page.getByText(/已填入 \d+ 项/).waitFor()
  await submit(page, '登记')
  await page.waitForURL(/\/complaints\/[\da-f]{32}/)
  await page.getByLabel('核查事项').waitFor()
  const place = page.getByLabel('检查地点')
  if (!await place.inputValue()) await place.fill(`${county}${party.village}`)
  await press(page, '受理并派发')
  await page.getByText('尚未在《行政检查审批表》上签名').waitFor()
  await picture(page, 'visit/01-dispatched')
}

/** The names of the two who were sent, on the page of the complaint. The first one writes the record. */
export const crewOf = async page => (await page.locator('dt:text-is("执法人员") + dd').innerText()).split('、')

/** The field app in a further tab of the officer's signed-in window, with its lock chosen. */
export async function openFieldApp(page) {
  const phone = handsOn({ context: page.context(), page: await page.context().newPage() })
  await phone.page.setViewportSize({ width: 390, height: 844 })
  await phone.page.goto(new URL('/field/', page.url()).href)
  await phone.choosePin()
  await phone.stocked()
  return phone
}

/** From the list of tasks to the sealed record, with the notice served, the party, two photos and the interview. */
export async function inspectWorkshop(phone, party = workshop) {
  const { page } = phone
  const shoot = await camera(mkdtempSync(join(tmpdir(), 'qingjian-photos-')), page)
  await phone.tap('检查要点')
  await phone.tap('已到达，开始检查')
  await phone.give('拍摄两人亮证', shoot.photo())
  await page.getByText('两部手机互相扫码').waitFor({ state: 'detached' })
  await phone.picture('visit-door')
  await phone.tap('均已完成')
  await phone.exactly('个体工商户')
  await phone.type('字号', party.name)
  await phone.type(/^\s*经营者\s*$/, party.owner)
  await phone.type('统一社会信用代码', party.creditCode)
  await phone.type('经营者身份证件号码', party.identity)
  await phone.tap('经营场所即当前地点')
  await phone.give('拍营业执照', shoot.photo())
  await page.locator('label[aria-busy=true]').waitFor({ state: 'detached' })
  await phone.tap('在场人即')
  await page.getByText('在场人即').waitFor({ state: 'detached' })
  await phone.picture('visit-party')
  await phone.tap('去取证')

  await phone.give('拍照', shoot.photo())
  await phone.type('拍摄对象', '院内的喷漆作业和油漆桶')
  await phone.type('证明内容', '露天喷涂油性漆，桶身标明含二甲苯')
  await phone.tap('取证完毕，开始询问')
  await phone.tap('已告知，开始询问')
  await phone.tap('自拟问题')
  await phone.type('问 1', '露天喷漆从什么时候开始，用的什么漆？')
  await phone.type('答 1', '喷了三个月，用的油性漆，没有喷漆房。')
  await phone.tap('询问完毕，填写结论')

  await phone.tap('发现违法行为')
  await page.locator('[aria-pressed=true]').waitFor()
  await phone.type('建设和生产情况', '加工木门，正在生产。')
  await phone.type('环保手续', '未能提供。')
  await phone.type('产污和治污设施运行情况', '没有喷漆房和废气治理设施。')
  await phone.type('违法情况', '检查时1名工人正在院内露天喷漆，产生含挥发性有机物废气的喷漆作业未在密闭空间中进行，未安装污染防治设施。')
  await phone.type('现场措施', '责令停止露天喷漆，在密闭空间内作业并安装使用污染防治设施。')
  await phone.tap('结束检查，阅读全文')
  await phone.see('当面送达《行政检查通知书》')
  await phone.picture('visit-read')
  await read(phone)
  for (let signed = 0; signed < 3; signed++) {
    await phone.sign()
    await page.getByText('已签').nth(signed).waitFor()
  }
  await phone.tap('封存笔录')
  await phone.see('服务器收到笔录')
  // The server seals the record once it has every file, and a closed tab sends none.
  await phone.see('证据已上传，已有回执')
}

/** From the sealed record to the served order; answers its number. */
export async function orderOnline(phone) {
  const { page } = phone
  await phone.tap('当场责令改正')
  await page.locator('.ground', { hasText: '第一千一百二十条' }).first().click()
  await phone.exactly('15 日')
  await page.getByLabel('改正期限').waitFor()
  await phone.picture('visit-order-form')
  await phone.tap('生成决定书')
  const number = await page.locator('article .number').innerText()
  await phone.tap('交给对方签收')
  await signReceipt(phone, 3)
  await phone.see('回证已入卷')
  return number
}

/** From the officer's inbox to the page of the case. Nothing is typed. */
export async function proposeFromVisit(page, party = workshop) {
  await visit(page, '/inbox?q=')
  const row = page.locator('.work .row', { hasText: '提出立案' }).first()
  await row.waitFor()
  await openStep(row, '提出立案')
  await doAct(page, '提出立案')
  await settled(page)
  await page.getByRole('heading', { name: `提请立案：${party.name}` }).waitFor()
  await page.getByRole('radiogroup', { name: '档次' }).getByRole('radio', { checked: true }).waitFor()
  await press(page, '已逐项核对，均符合')
  await picture(page, 'visit/02-filing')
  await submit(page, '提请立案')
  await page.waitForURL(/\/cases\/[\da-f]{32}/)
}

/** On the page of the case or of the order. No later step needs it. */
export async function openSourceFile(page) {
  await press(page, '建立污染源档案')
  await page.getByRole('dialog', { name: '建立污染源档案' }).waitFor()
  await picture(page, 'visit/03-source-file')
  await submit(page, '建档')
  await page.locator('.source-offer').waitFor({ state: 'detached' })
}
