// An empty installation for 银川市 is opened and carries an exceedance to the published decision, with five people and through the pages alone.
// The exceedance comes from a logger, or from the export of a platform.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { openHouse } from '../field/ownHouse.mjs'
import { choose, doAct, fill, openStep, picture, press, submit, tick } from '../hands.mjs'
import { openWindow, settled, sizes, visit } from '../house.mjs'
import { openLogger } from '../logger.mjs'
import { arriveOnSite, assess, fillRecord, proposeFiling, report, signAndSeal } from '../matters/forms.mjs'
import { yuan } from '../matters/matter.mjs'
import { examine, serve } from '../matters/steps.mjs'
import { answerQuestions, confirmColumns, inPost, setUp, setupLink, signInFirst, takeSlips } from './people.mjs'
import * as sheets from './sheets.mjs'
import { expectText, inOrder, openLine } from '../stations.mjs'

const [keeper, leader, head, first, second, legal] = ['安若文', '高志远', '杜明辉', '贺强', '田甜', '叶青']
const { firm } = sheets
/** As the inbox names it. */
const shortFirm = firm.replace('有限公司', '')
const [contact, fine, mostTyped] = ['马建军', 150_000, 120]
const decision = `银环罚〔${new Date(Date.now() + 8 * 3_600_000).getUTCFullYear()}〕42号`
const slips = new Map()
let folder, house
let typed = 0

const line = openLine(async context => {
  await context.grantPermissions(['geolocation'], { origin: house.base })
  await context.setGeolocation({ longitude: 106.38, latitude: 38.44, accuracy: 12 })
  // A field counts once, however often it is touched.
  await context.exposeFunction('typedField', () => { typed++ })
  await context.addInitScript(() => {
    const seen = new WeakSet()
    addEventListener('input', ({ target }) => {
      if (!target.matches('textarea, input:not([type=checkbox], [type=radio], [type=file])') || seen.has(target)) return
      seen.add(target)
      void window.typedField()
    }, true)
  })
}, {
  origin: () => house.base,
  async enter(page, name) {
    await answerQuestions(page)
    if (name === keeper) return setUp(page, house.base + await setupLink(folder), { name, account: 'anruowen' })
    await page.goto(`${house.base}/sign-in`)
    await signInFirst(page, slips.get(name))
  },
})
const { desk } = line
const as = async (name, post) => inPost(await desk(name), post)

/** Opens the line of the inbox that has all these words; it may still be on its way. */
async function fromInbox(page, ...words) {
  await visit(page, '/inbox?q=')
  const row = words.reduce((rows, word) => rows.filter({ hasText: word }), page.locator('.work .row')).first()
  await row.waitFor({ timeout: 180_000 }).catch(async () => { throw new Error(`no ${words.join(' ')} in the inbox: ${await page.innerText('.work')}`) })
  await openStep(row, words.at(-1))
  await page.locator('.work').waitFor({ state: 'detached' })
  await settled(page)
  return page
}

/** Goes on from the guide, by the link of a step. */
async function fromGuide(page, step) {
  await visit(page, '/opening')
  await page.getByRole('link', { name: `办理${step}` }).click()
  await page.locator('.guide').waitFor({ state: 'detached' })
  await settled(page)
  return page
}

async function begin() {
  folder = mkdtempSync(join(tmpdir(), 'qingjian-opening-'))
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }))
  house = await openHouse(folder, [])
  const page = await desk(keeper)
  await expectText(page, '方可作出第一份处罚决定', '在此受阻', '开通第 1 天')
  await picture(page, 'opening/01-guide-empty')
}

async function place() {
  const page = await fromGuide(await desk(keeper), '行政区划')
  await page.fill('#home-division', '银川')
  await page.getByRole('option', { name: /银川市$/ }).first().click()
  await expectText(page, '640100')
}

async function agency() {
  const page = await fromGuide(await desk(keeper), '机关信息和文号')
  await fill(page, '地址', '银川市金凤区示例路166号')
  await fill(page, '电话', '0951-0000001')
  await fill(page, '管辖法院', '银川铁路运输法院')
  await fill(page, '缴款银行', '示例银行银川营业部')
  await picture(page, 'opening/02-agency')
  await press(page, '保存')
  await expectText(page, '尚有 1 处未填写', '尚未核对')
  await page.getByLabel(/^行政处罚决定书.*已用编号/).fill('41')
  await press(page, '已核对，从下一号续编')
  await expectText(page, '文书信息已齐', decision)
  await picture(page, 'opening/03-numbers')
  await page.getByRole('button', { name: /^登记以上 \d+ 个机构$/ }).click()
  await page.locator('.units').waitFor({ state: 'detached' })
}

async function people() {
  const page = await fromGuide(await desk(keeper), '人员和账号')
  await page.locator('main input[type=file]').setInputFiles(sheets.people)
  await confirmColumns(page, page.getByRole('button', { name: '导入 5 人并开通账号' }))
  await picture(page, 'opening/04-people')
  await press(page, '导入 5 人并开通账号')
  for (const [name, slip] of await takeSlips(page)) slips.set(name, slip)
}

async function bring(page, kind, sheet, rows) {
  await page.locator('.import .el-radio-button').filter({ hasText: new RegExp(`^${kind}$`) }).click()
  await page.locator('main input[type=file]').setInputFiles(sheet)
  await confirmColumns(page, page.getByRole('region', { name: '检查结果' }))
  await picture(page, `opening/05-${kind}`)
  await press(page, `导入 ${rows} 行`)
  await page.locator('.check h2', { hasText: `已导入 ${rows} 行` }).waitFor()
}

async function sources(withLogger) {
  const page = await as(first, '监控中心')
  await fromInbox(page, '开通向导')
  await picture(page, 'opening/06-guide-half')
  await visit(page, '/sources/import')
  await bring(page, '企业', sheets.sources, 2)
  await bring(page, '排放口', withLogger ? sheets.outlets : sheets.outletsWithFactors, 1)
  if (withLogger) await bring(page, '监测设备', sheets.monitors, 1)
}

async function invite() {
  const page = await desk(keeper)
  await visit(page, '/enterprise-accounts')
  await press(page, '邀请所有无账号的企业')
  await page.locator('.el-message-box').getByRole('button', { name: '邀请', exact: true }).click()
  for (const [name, slip] of await takeSlips(page)) slips.set(name, slip)
}

/** Nobody has entered the factors of the outlet. */
async function exceed() {
  const logger = await openLogger(sheets.logger.mn, sheets.logger.password, `127.0.0.1:${house.gateway}`)
  const hour = Math.floor(Date.now() / 3_600_000)
  for (const [ago, nox] of [[4, 210], [3, 520], [2, 560], [1, 230]]) await logger.hour((hour - ago) * 3_600_000, { a21002: nox, a34013: 12, a19001: 10 })
  logger.close()
}

/** Yesterday's report of the provincial platform, with a flag that nobody knows; then the days before it as one batch. */
async function importExports() {
  const page = await as(first, '监控中心')
  await visit(page, '/readings/import')
  await picture(page, 'exports/01-empty')
  await page.locator('main input[type=file]').first().setInputFiles(sheets.dailyReport(1))
  await expectText(page, '2 个小时值超标', '2 个问题待确认', '氮氧化物超标 0.3 倍', '按正常数据计，其中 1 个值超标', '停运，不当作0', '与已读取的各行相符')
  await picture(page, 'exports/02-reading')
  await page.setViewportSize({ width: 390, height: 844 })
  await picture(page, 'exports/03-phone')
  await page.setViewportSize(sizes.office)
  await page.getByLabel(/^K列.*对应$/).selectOption('')
  await expectText(page, '1 个问题待确认')
  await page.getByRole('group', { name: '“JZ”的含义' }).getByRole('button', { name: '校准' }).click()
  await press(page, '导入并判定 24 行')
  await page.getByRole('link', { name: '已判定，查看超标和预警' }).waitFor()
  await picture(page, 'exports/04-taken')

  await page.locator('main input[type=file]').first().setInputFiles([5, 6, 7].map(sheets.dailyReport))
  await expectText(page, '3 个文件，可导入 69 行', '6 项超标', '1 个问题')
  await picture(page, 'exports/05-files')
  await page.getByRole('button', { name: '看原表' }).first().click()
  await press(page, '返回该批次')
  await page.getByRole('region', { name: '待确认的写法' }).locator('.el-select').click()
  await page.getByRole('option', { name: '校准' }).click()
  await press(page, '按以上 1 项选择重新检查')
  await press(page, '导入并判定 72 行')
  await page.getByRole('link', { name: '已判定，查看超标和预警' }).click()
  await expectText(page, firm, '氮氧化物')
  await picture(page, 'exports/06-verdicts')
}

async function answer() {
  const page = await fromInbox(await desk(firm), '超标', '反馈')
  await doAct(page, '反馈')
  await settled(page)
  await choose(page, '原因')
  await fill(page, '情况说明', '脱硝氨水泵故障，氮氧化物升高。')
  await fill(page, '措施', '已更换氨水泵。')
  await submit(page, '提交反馈')
}

/** The order waits for the outlet's standard, which has a text to be held against. */
async function rules() {
  const page = await fromInbox(await desk(legal), '开通向导')
  await expectText(page, '还差 1 项')
  await picture(page, 'opening/07-guide-rules')
  await press(page, '核对并确认')
  await page.getByRole('button', { name: /^核对原文并确认/ }).click()
  await fill(page, '对照的文件', '生态环境部公布的标准文本')
  await fill(page, '核对的内容和结论', '已逐项阅读，同意采用。')
  await submit(page, '确认')
}

async function rehearse() {
  const page = await fromGuide(await desk(keeper), '演练一个案件')
  await press(page, '开始演练')
  await choose(page, '案发的区县', '兴庆区')
  await submit(page, '开始')
  for (const [name, post, word] of [
    [head, '执法负责人', '受理工单并派发'], [first, '执法人员', '现场检查'], [head, '执法负责人', '签署机构意见'],
    [leader, '', '批准立案'], [second, '', '调查取证'], [head, '案件审查', '审查通过'],
    [first, '', '事先告知'], [legal, '', '法制审核'], [leader, '', '作出决定'], [legal, '', '送达并公开'],
  ]) {
    const own = await fromInbox(await as(name, post), '演练', word)
    if (word === '作出决定') await picture(own, 'opening/08-rehearsal')
    await doAct(own, word)
    await own.locator('main .acts').getByRole('button', { name: word, exact: true }).waitFor({ state: 'detached' })
  }
  await visit(page, '/opening')
  await expectText(page, '能办一般案件', '集体讨论还缺一人', '走完全部环节')
  await picture(page, 'opening/09-guide-done')
}

async function dispatch() {
  const order = await fromInbox(await desk(second), shortFirm, '核查')
  await doAct(order, '核实为超标', () => fill(order, '核查意见', '企业承认超标，原因不构成豁免。'), '核实并转为线索')
  const page = await fromInbox(await as(head, '执法负责人'), shortFirm, '初核')
  await doAct(page, '核实并发起任务', () => fill(page, '处理意见', '建议现场核查。'), '核实')
  await page.waitForURL(/\/tasks\//)
  await doAct(page, '研判', () => fill(page, '检查要求', '查脱硝设施。'), '研判完成')
  await doAct(page, '派发', async () => {
    await choose(page, '主办人', first)
    await choose(page, '协办人', second)
  }, '派发')
}

async function inspect() {
  const page = await fromInbox(await desk(first), shortFirm, '接受')
  await arriveOnSite(page)
  await fillRecord(page, {
    contact, place: '窑尾排气筒', production: '熟料生产线一条，正常生产。', treatment: '脱硝氨水泵已更换。', violation: '窑尾氮氧化物小时均值超过排放标准。',
    subject: '脱硝氨水泵', proves: '故障的氨水泵已拆下',
  })
  await signAndSeal(page, contact)
}

async function investigate() {
  const page = await fromInbox(await desk(first), shortFirm, '立案')
  await proposeFiling(page)
  await doAct(await fromInbox(await desk(leader), shortFirm, '审批立案'), '批准立案', undefined, '批准立案')
  await assess(await fromInbox(page, shortFirm, '开始调查'), fine)
  await report(page)
  const reviewer = await fromInbox(await as(head, '案件审查'), shortFirm, '案件审查')
  await doAct(reviewer, '审查通过', () => examine(reviewer, '审查结论', '同意。'), '审查通过')
}

async function notify() {
  const page = await fromInbox(await desk(first), shortFirm, '事先告知书')
  await expectText(page, '当事人的法定代表人尚未填写')
  await picture(page, 'opening/14-party-lacks')
  await doAct(page, '补正当事人信息', async () => {
    await fill(page, '法定代表人', '马国梁')
    await picture(page, 'opening/15-party')
  }, '补正当事人信息')
  await doAct(page, '制作事先告知书', undefined, '制作事先告知书')
  await serve(page, '告知书', contact)
  const party = await fromInbox(await desk(firm), '陈述申辩')
  await doAct(party, '放弃陈述申辩', () => tick(party, '自愿放弃陈述申辩的权利'), '放弃陈述申辩')
}

async function decide() {
  const page = await fromInbox(await desk(first), shortFirm, '作出决定')
  await doAct(page, '提请法制审核')
  const reviewer = await fromInbox(await desk(legal), shortFirm, '法制审核')
  await doAct(reviewer, '法制审核', () => examine(reviewer, '审核结论', '审核通过。'), '法制审核')
  const decider = await fromInbox(await desk(leader), shortFirm, '作出决定')
  await doAct(decider, '作出处罚决定', () => press(decider, '作出处罚决定'))
  await decider.locator('.band').getByText('已作决定').waitFor()
  await serve(await fromInbox(page, shortFirm, '送达决定书'), '处罚决定书', contact)
  await page.locator('main .papers').getByRole('link', { name: '行政处罚决定书' }).last().click()
  await expectText(page, decision, '住所：兴庆区掌政镇工业路8号', '马国梁', '向银川市人民政府申请行政复议', '银川铁路运输法院', '示例银行银川营业部', yuan(fine))
  await picture(page, 'opening/16-decision')
  console.log(`     typed fields up to the served decision: ${typed}`)
  return typed > mostTyped ? [`${typed} fields were typed, more than ${mostTyped}`] : []
}

async function publish() {
  const page = await fromInbox(await desk(legal), decision, '公开')
  await doAct(page, '公开', () => tick(page, '已逐项核对脱敏前后的文本'), '公开')
  const citizen = await openWindow({ size: { width: 390, height: 844 }, origin: house.base })
  try {
    await visit(citizen.page, '/public/decisions')
    await citizen.page.locator('main article a', { hasText: decision }).click()
    await expectText(citizen.page, firm, decision, yuan(fine), '银川市生态环境局')
    await picture(citizen.page, 'opening/17-public')
    return citizen.take()
  }
  finally {
    await citizen.context.close()
  }
}

// The question for the password is an answer with the status 428, and the sign-in page asks whether this is a demo.
const asked = station => async () => {
  const found = await station()
  line.expected(/^428 |^404 GET \/api\/demo\/accounts/)
  return found
}

export const stopHouse = () => house?.kill()

/** @param withLogger The values come as packets; else the outlet has no logger, and they come as exports. */
export const walkYinchuan = (title, withLogger) => inOrder(line.walks([
  ['the first administrator finds the guide', begin],
  ['he chooses the city', place],
  ['he registers the bureau, its used numbers and its branches', agency],
  ['five people come from one sheet', people],
  ['sources and an outlet come from the sheets of the office', () => sources(withLogger)],
  ['the enterprises are invited', invite],
  withLogger ? ['the logger sends an exceedance', exceed] : ['the exports of the platform show an exceedance', importExports],
  ['the legal desk confirms what the order and the first case need', rules],
  ['the enterprise answers the order', answer],
  ...withLogger ? [['a rehearsal goes through every desk', rehearse]] : [],
  ['the exceedance is upheld, and two officers are sent', dispatch],
  ['they inspect and seal', inspect],
  ['the case is filed, investigated and reviewed', investigate],
  ['the party is completed, notified, and waives', notify],
  ['the decision bears the next number, and is served', decide],
  ['it is published', publish],
].map(([name, station]) => [name, asked(station)]), (name, number) => `${title} ${number}: ${name}`))
