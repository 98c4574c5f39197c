// An exceedance that ends in a fine paid by instalments. Every form but that of the bank's copy is filled by hand.
import { readFileSync } from 'node:fs'
import { choose, doAct, fill, picture, press, setDay, submit, submitAnswer, tick, today } from '../hands.mjs'
import { asPages, base, settled } from '../house.mjs'
import { ask, expectText, until } from '../stations.mjs'
import { arriveOnSite, assess, endorseFiling, fillRecord, proposeFiling, report, signAndSeal } from './forms.mjs'
import { here, openMatter, yuan } from './matter.mjs'
import { approveItems, closeCase, confirmRules, examine, review, serve } from './steps.mjs'

const firm = '演示洛南嘉禾热电有限公司'
const contact = '邹远佳'
const [fine, instalments] = [150_000, 2]
const line = { order: undefined, clue: '', task: '', file: '', own: '', decision: '' }
const matter = openMatter('exceedance-to-instalments', async context => {
  await context.grantPermissions(['geolocation'], { origin: new URL(base).origin })
  await context.setGeolocation({ longitude: 110.42321, latitude: 34.24621, accuracy: 12 })
})
const { citizen, desk, fromInbox, fromList, paper } = matter

async function verdict() {
  const page = await desk('jianguan')
  // The simulated plant may also get an order for values that stand still by chance, and that one cannot be upheld.
  const issued = async () => (await ask(page, `/api/orders?q=${encodeURIComponent(firm)}&state=issued`)).items
  line.order = await until('an order of the power plant', async () => (await issued()).find(one => one.title.includes('超标')))
  await fromList('jianguan', '/verdicts', '超标', { search: firm, says: ['限值', '规则', '规则校验值', '逐步推算', /原文|待法制确认|二手资料|可信/] })
}

async function answer() {
  const page = await fromInbox('qiye2', `/orders/${line.order.id}`, '反馈', { says: [firm, line.order.number, '督办事项', '送达'] })
  await doAct(page, '反馈')
  await settled(page)
  await choose(page, '原因')
  await fill(page, '情况说明', '当日锅炉脱硝系统氨水泵故障，氮氧化物排放浓度升高，已停泵检修。')
  await fill(page, '措施', '更换氨水泵，恢复脱硝系统运行，加强巡检。')
  await picture(page, '04-answer')
  await submitAnswer(page)
  await expectText(page, '待核查')
}

async function uphold() {
  const page = await fromInbox('jianguan', `/orders/${line.order.id}`, '核查', { says: ['氨水泵故障'] })
  await doAct(page, '核实为超标', () => fill(page, '核查意见', '企业承认超标，说明的原因不构成豁免。'), '核实并转为线索')
  await expectText(page, '核实为超标')
}

async function dispatch() {
  const lead = await desk('zhidui')
  line.clue = `/clues/${(await until('the clue', async () => (await ask(lead, `/api/clues?q=${encodeURIComponent(line.order.number)}`)).items[0], 60)).id}`
  const page = await fromInbox('zhidui', line.clue, '初核', { says: [firm, line.order.number] })
  await doAct(page, '核实并发起任务', () => fill(page, '处理意见', '情况具体，建议现场核查。'), '核实')
  await page.waitForURL(/\/tasks\//)
  line.task = here(page)
  await doAct(page, '研判', () => fill(page, '检查要求', '重点查脱硝设施运行和台账。'), '研判完成')
  await doAct(page, '派发', async () => {
    await choose(page, '主办人', '秦雪峰')
    await choose(page, '协办人', '陶雨桐')
    await picture(page, '07-dispatch')
  }, '派发')
  await expectText(page, '秦雪峰', '陶雨桐')
}

async function arrive() {
  const page = await fromInbox('zhifa1', line.task, '接受', { says: [firm, '重点查脱硝设施运行和台账。'] })
  await arriveOnSite(page)
}

const inspect = async () => fillRecord(await desk('zhifa1'), {
  contact, place: '洛南县城关街道演示工业园3号锅炉', production: '燃煤热电机组一台，检查时正常生产。', treatment: '锅炉脱硝系统氨水泵停运检修，自动监控设备正常。',
  violation: '锅炉烟气氮氧化物日均浓度超过排放标准。', subject: '锅炉脱硝氨水泵', proves: '检查时氨水泵停运检修',
})

async function file() {
  const page = await fromInbox('zhifa1', line.clue, '立案')
  await proposeFiling(page)
  Object.assign(line, { file: here(page), own: here(page).replace('cases', 'my-cases') })
}

async function approve() {
  await endorseFiling(await fromInbox('zhidui', line.file, '签署机构意见', { says: [firm] }))
  await doAct(await fromInbox('juzhang', line.file, '审批立案', { says: [firm] }), '批准立案', undefined, '批准立案')
}

async function investigate() {
  await assess(await fromInbox('zhifa1', line.file, '开始调查'), fine)
}

async function notice() {
  const page = await fromInbox('zhifa1', line.file, '事先告知书', { says: [yuan(fine)] })
  await doAct(page, '制作事先告知书', undefined, '制作事先告知书')
  await serve(page, '告知书', contact)
}

async function waive() {
  const page = await fromInbox('qiye2', line.own, '陈述申辩', { says: [yuan(fine)] })
  await doAct(page, '放弃陈述申辩', () => tick(page, '自愿放弃陈述申辩的权利'), '放弃陈述申辩')
}

async function decide() {
  await doAct(await fromInbox('zhifa1', line.file, '作出决定', { says: ['放弃陈述申辩'] }), '提请法制审核')
  const legal = await fromInbox('fagui', line.file, '法制审核', { says: [yuan(fine)] })
  await doAct(legal, '法制审核', () => examine(legal, '审核结论', '审核通过。'), '法制审核')
  const head = await fromInbox('juzhang', line.file, '作出决定', { says: [yuan(fine)] })
  await doAct(head, '作出处罚决定', () => picture(head, '20-decide'), '作出处罚决定')
}

async function serveDecision() {
  const page = await fromInbox('zhifa1', line.file, '送达决定书', { says: [yuan(fine)] })
  const row = page.locator('.papers tr', { hasText: '处罚决定书' })
  line.decision = (await row.locator('td').nth(1).innerText()).trim()
  const [saved] = await Promise.all([page.waitForEvent('download'), row.getByRole('button', { name: 'Word' }).click()])
  const bytes = readFileSync(await saved.path())
  if (bytes.length < 2_000 || bytes.toString('latin1', 0, 2) !== 'PK') throw new Error(`the decision is no DOCX: ${bytes.length} bytes`)
  await serve(page, '处罚决定书', contact)
  await paper(page, '行政处罚决定书', [line.decision, yuan(fine)])
}

async function publish() {
  const legal = await desk('fagui')
  const { id } = await until('the publication', async () => (await ask(legal, `/api/publications?q=${encodeURIComponent(line.decision)}`)).items[0], 60)
  const page = await fromInbox('fagui', `/publication/${id}`, '公开', { says: [line.decision] })
  await doAct(page, '公开', () => tick(page, '已逐项核对脱敏前后的文本'), '公开')
  await page.locator('main').getByText('已公开').first().waitFor()
}

async function read() {
  let text = ''
  const faults = await citizen('/public/decisions', async page => {
    await page.fill('input[type=search]', line.decision)
    await page.locator('main article a', { hasText: line.decision }).click()
    await page.waitForURL(/\/decisions\/./)
    await expectText(page, firm, line.decision, yuan(fine), /\d+日\d+时/)
    text = await page.innerText('body')
  })
  const personal = [contact, '13900000003', '演示工业园3号'].filter(one => text.includes(one))
  // Each exceeded hour is named once.
  const hours = text.match(/\d+日\d+时/g)
  return [...faults, ...personal.map(one => `the public page shows ${one}`), ...new Set(hours).size === hours.length ? [] : [`hours: ${hours.join('、')}`]]
}

async function defer() {
  const party = await fromInbox('qiye2', line.own, '履行处罚决定', { says: [line.decision, yuan(fine)] })
  await press(party, '申请延期（分期）缴纳')
  await party.locator('form.form-page:visible').waitFor()
  await fill(party, '经济困难的情况', '供热费尚未收回，资金周转困难。')
  await fill(party, '申请的缴纳安排', '分两期缴纳。')
  await party.locator('.el-dialog:visible input[type=file]').setInputFiles({ name: '申请.png', mimeType: 'image/png', buffer: await party.screenshot() })
  await party.getByRole('link', { name: '申请.png' }).waitFor()
  await submit(party, '提交申请')
  const head = await fromInbox('juzhang', line.file, '答复延期（分期）缴纳申请', { says: ['分两期缴纳。', yuan(fine)] })
  await doAct(head, '同意延期（分期）缴纳', async () => {
    await approveItems(head)
    await fill(head, '期数', String(instalments))
    await fill(head, '审查意见', '困难属实，同意分两期缴纳。')
  }, '同意')
}

/** Name, last day, amount and paid of each instalment, as the page in front shows them. */
async function planOf(page) {
  const rows = page.locator('main .account .el-table__row')
  await rows.nth(instalments - 1).waitFor()
  return (await rows.allInnerTexts()).map(row => row.replace(/\s+/g, ' ').trim())
}

async function pay() {
  const share = yuan(fine / instalments)
  const officer = await fromInbox('zhifa1', line.file, '登记缴款', { says: [share] })
  await serve(officer, '缴纳罚款通知书', contact)
  const party = await fromInbox('qiye2', line.own, '履行处罚决定', { says: [new RegExp(`本期罚款 ${share.source}`), '困难属实'] })
  const [told, kept] = [await planOf(party), await planOf(officer)]
  if (told.length !== instalments || told.join() !== kept.join()) throw new Error(`the enterprise reads ${told.join('；')}, the officer ${kept.join('；')}`)
  // The form begins with the amount of the instalment, and nobody types one.
  for (let nth = 1; nth <= instalments; nth++) {
    await doAct(officer, '登记缴款', async () => {
      await setDay(officer, '缴款日期', today())
      await fill(officer, '票据号', `罚缴000${nth}`)
    }, '登记缴款')
    for (const page of [officer, party]) await expectText(page, new RegExp(`${share.source} 元[^\\n]*罚缴000${nth}`))
  }
  await tellBank(officer)
}

/** The case is closed only once the bank has its copy of the notice of instalments. */
async function tellBank(officer) {
  const post = async (path, body) => (await officer.request.post(`${base}/api${path}`, { headers: asPages, failOnStatusCode: true, ...body })).json()
  const receipt = await post('/files/', { multipart: { file: { name: '签收凭证.png', mimeType: 'image/png', buffer: await officer.screenshot() } } })
  const { version } = (await (await officer.request.get(`${base}/api${line.file}`)).json()).case
  await post(`${line.file}/record-step`, { data: { version, kind: 'tell-bank', answers: { 送达日期: today() }, fileIds: [receipt.id] } })
}

export default matter.walks([
  ['a verdict with its working', verdict],
  ['the enterprise answers the order', answer],
  ['the supervisor upholds', uphold],
  ['the clue is verified, and two officers are sent', dispatch],
  ['they arrive', arrive],
  ['the record is filled', inspect],
  ['it is signed and sealed', async () => signAndSeal(await desk('zhifa1'), contact)],
  ['the case is proposed', file],
  ['filing is approved', approve],
  ['investigation, basis and amount', investigate],
  ['the legal desk confirms the rules', () => confirmRules(matter)],
  ['the report', async () => report(await desk('zhifa1'))],
  ['the review', () => review(matter, line.file, [yuan(fine)])],
  ['the notice is served', notice],
  ['the party waives', waive],
  ['legal review and decision', decide],
  ['the decision is printed and served', serveDecision],
  ['it is compared and published', publish],
  ['anybody reads it', read],
  ['the party asks for instalments, and the leader grants them', defer],
  ['both sides read one plan, and it is paid', pay],
  ['the case is closed', () => closeCase(matter, 'zhifa1', line.file, '罚款已分两期缴清。', ['履行完毕', line.decision, yuan(fine)])],
])
