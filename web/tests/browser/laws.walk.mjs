// An act from before the code is weighed under both laws, and an exceedance gets the sampling of its report. Filing and service are sent without their pages.
import { choose, doAct, fill, inDays, picture, press, setDay, tick, today } from './hands.mjs'
import { settled, visit } from './house.mjs'
import { examine } from './matters/steps.mjs'
import { ask, expectText, inOrder, openLine } from './stations.mjs'
import { drawn, send, take } from './visits.mjs'

const { desk, walks } = openLine()
const line = { leak: '' }
const facts = '危险废物贮存间地面破损，废矿物油渗漏约0.6吨。'
const phone = { width: 390, height: 844 }

async function verifiedClue(content) {
  const lead = await desk('zhidui')
  const enterpriseId = (await ask(lead, `/api/sources?q=${encodeURIComponent('柞水白露药业')}`)).items[0].id
  const { id } = await send(lead, 'POST', '/api/clues', { sourceCode: 'other', foundAt: new Date().toISOString(), enterpriseId, element: 'water', content })
  await take(lead, `/api/clues/${id}`, 'verify', { opinion: '核查' })
  return id
}

async function investigated(causeCode, content, day) {
  const [clue, officer] = [await verifiedClue(content), await desk('zhifa1')]
  const secondOfficerId = (await ask(officer, `/api/people?q=${encodeURIComponent('陶雨桐')}`)).items[0].id
  const conditions = { primaFacie: true, punishable: true, ownJurisdiction: true, withinLimitation: true, harm: 'lifeOrHealth' }
  const asked = { causeCode, reason: '属实。', facts: content, actFrom: day, actTo: day, secondOfficerId, conditions, evidenceFileIds: [await drawn(officer)] }
  const file = `/cases/${(await send(officer, 'POST', `/api/clues/${clue}/case`, asked)).id}`
  await take(await desk('zhidui'), `/api${file}`, 'endorse-filing', { opinion: '同意。' })
  await take(await desk('juzhang'), `/api${file}`, 'approve-filing', { opinion: '同意立案。' })
  await take(officer, `/api${file}`, 'begin-investigation', { noConflict: true })
  return file
}

const addEvidence = async (page, file, piece) =>
  take(page, `/api${file}`, 'evidence', { fileId: await drawn(page), takenOn: today(), provider: '演示市环境监测站', proves: '违法行为', ...piece })

async function open(person, path) {
  const page = await desk(person)
  await visit(page, path)
  return page
}

async function weigh() {
  line.leak = await investigated('V582', facts, '2026-08-10')
  await addEvidence(await desk('zhifa1'), line.leak, { kind: 'siteRecord', name: '现场检查笔录', monitoringReport: false })
  const page = await open('zhifa1', line.leak)
  await doAct(page, '认定违法事实', () => fill(page, '违法地点', '危险废物贮存间'), '认定违法事实')
  await doAct(page, '选定法律依据', async () => {
    await page.locator('.candidates .el-radio', { hasText: '行为时有效' }).click()
    await fill(page, '所需处置费用', '8000')
    await fill(page, '选择的理由', '行为发生时的法律。')
    await page.getByText('裁量以后按本案的数额再比较').waitFor()
    await picture(page, 'laws/1-basis')
  }, '选定依据')
  const { tables } = await ask(page, `/api${line.leak}/choices`)
  const table = tables[0]
  const choices = [{ factorId: 'F5', optionId: table.factors.find(factor => factor.id === 'F5').options[1].id, evidenceIds: [] }]
  const asked = { tableId: table.id, choices, adjustment: 'none', adjustmentPercent: 0, reason: '渗漏数量较少，初次违法。' }
  const { final } = await send(page, 'POST', `/api${line.leak}/assess/suggest`, asked)
  await take(page, `/api${line.leak}`, 'assess', { ...asked, confirmed: final })
  await visit(page, line.leak)
  await expectText(page, '改选应当适用的法律')
  await picture(page, 'laws/2-case')
}

async function change() {
  const page = await desk('zhifa1')
  await page.getByRole('link', { name: '看比较 ›' }).click()
  await expectText(page, '新法较轻，应适用新法', '当前所选依据不可用')
  await picture(page, 'laws/3-before')
  await page.getByRole('button', { name: /^适用新法，罚款/ }).click()
  await expectText(page, '告知书和决定书中的表述', '且新的规定处罚较轻', '按相同情节')
  await settled(page)
  await picture(page, 'laws/4-after')
  const size = page.viewportSize()
  await page.setViewportSize(phone)
  await settled(page)
  await picture(page, 'laws/5-phone')
  await page.setViewportSize(size)
}

async function double() {
  const page = await open('zhifa1', `/clues/${await verifiedClue(facts)}/case`)
  for (const box of await page.locator('.days input').all()) {
    await box.fill('2026-08-10')
    await box.press('Enter')
  }
  await page.locator('[data-field=causeCode]').getByText('渗漏').first().click()
  await expectText(page, '可能重复', '正在办理')
  await page.getByText('可能重复').scrollIntoViewIfNeeded()
  await picture(page, 'laws/6-double')
  await press(page, '清空重填')
}

async function report() {
  const page = await open('zhifa1', line.leak)
  await doAct(page, '提交调查报告', async () => {
    for (const box of await page.locator('.form-field:visible', { hasText: /调查经过|调查结论|的理由/ }).locator('input, textarea').all()) await box.fill('现场检查时已经核对。')
    await tick(page, '违法行为已经改正或终止')
  }, '提交调查报告')
  await doAct(await open('anshen', line.leak), '审查通过', async () => examine(await desk('anshen'), '审查结论', '同意。'), '审查通过')
  const head = await open('juzhang', line.leak)
  await doAct(head, '延长办案期限', () => fill(head, '延长的理由', '案情复杂。'), '延长办案期限')
}

async function hear() {
  const legal = await desk('fagui')
  for (const { digest } of (await ask(legal, '/api/rules?state=waiting&size=200')).items)
    await send(legal, 'POST', `/api/rules/${digest}/confirm`, { source: '公布的文本', note: '与原文一致。' })
  const page = await desk('zhifa1')
  const { paperId } = await take(page, `/api${line.leak}`, 'notice')
  const service = { method: 'direct', receiver: '厂长', receiverRelation: '负责人', place: '办公室', receivedOn: today() }
  await take(page, `/api${line.leak}`, `papers/${paperId}/serve`, service)
  await visit(page, `/papers/${paperId}`)
  await expectText(page, '适用新的规定')
  await visit(page, line.leak)
  await doAct(page, '登记陈述申辩', () => fill(page, '陈述申辩的内容', '数量没有那么多，已经清理。'), '登记陈述申辩')
  await doAct(page, '复核陈述申辩', async () => {
    await page.getByLabel('第1条意见').fill('数量没有那么多，已经清理')
    await page.locator('.finding .el-radio', { hasText: '部分采纳' }).click()
    await page.getByLabel('第1条的理由').fill('已经清理属实；数量有称重记录，不予采纳。')
    await picture(page, 'laws/7-answer')
  }, '复核陈述申辩')
  await take(page, `/api${line.leak}`, 'discussion/submit')
  const head = await open('juzhang', line.leak)
  await doAct(head, '登记集体讨论', async () => {
    for (const name of ['沈卫东', '罗文静']) await head.locator('.votes .row', { hasText: name }).getByText('同意', { exact: true }).click()
    await fill(head, '记录人', '李记')
  }, '登记集体讨论')
  await visit(page, line.leak)
  await doAct(page, '申请听证', undefined, '申请听证')
  await doAct(page, '通知听证', async () => {
    await setDay(page, '听证时间', `${inDays(20)} 09:30`)
    await fill(page, '地点', '局会议室')
    await choose(page, '主持人')
    await fill(page, '记录员', '李记')
  }, '通知听证')
}

async function sample() {
  const file = await investigated('V003', '总排口化学需氧量超标0.6倍。', today())
  await addEvidence(await desk('zhifa1'), file, { kind: 'appraisal', name: '监测报告', monitoringReport: true, resultToldOn: today() })
  await addEvidence(await desk('zhifa1'), file, { kind: 'partyStatement', name: '情况说明', monitoringReport: false })
  const page = await open('zhifa1', file)
  await doAct(page, '登记采样情况', async () => {
    const record = { name: '采样记录.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.4\n%%EOF') }
    await page.locator('.file-upload:visible input[type=file]').setInputFiles(record)
    await page.locator('.file-upload a', { hasText: '采样记录.pdf' }).waitFor()
    await setDay(page, '采样日期', today())
    await choose(page, '采样方式', '日均值')
    await choose(page, '当事人是否在场')
    const typed = { 实际的样品数: '1', 采样点位: '总排口', 采样人员: '周平、吴静', 在场人或见证人: '厂长', 资质认定证书: '222712050001' }
    for (const [label, text] of Object.entries(typed)) await fill(page, label, text)
    await setDay(page, '证书有效期至', inDays(300))
    for (const word of ['点位符合', '上岗资格', '资质认定的范围']) await tick(page, word)
    await picture(page, 'laws/8-sampling')
  }, '登记采样情况')
  await expectText(page, '要求12个样品，仅采集1个')
  await doAct(page, '对应证据', async () => {
    await page.getByText('不能证明').first().waitFor()
    await picture(page, 'laws/9-elements')
  }, '保存')
}

async function assign() {
  const page = await open('fagui', '/causes/V219')
  await press(page, '修改')
  await press(page, '＋ 登记一份文件')
  await page.getByLabel('分工的文件').fill('《演示市大气污染防治职责分工》（演政发〔2026〕5号）第三条')
  await expectText(page, '填写施行日期', '此前处罚同一行为的条款')
  await picture(page, 'laws/10-assignment')
}

inOrder(walks([
  ['the old law is chosen and weighed', weigh],
  ['the lighter law takes its place in one click', change],
  ['the same act from a second clue is shown at the filing', double],
  ['the sampling of a report is entered', sample],
  ['a local assignment is drafted', assign],
  ['the report, the review and more time', report],
  ['an answer in part, the discussion and a hearing', hear],
], (station, number) => `laws ${number}: ${station}`))
