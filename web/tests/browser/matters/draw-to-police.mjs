// A draw whose visit finds falsified data and ends at the police.
import { spawnSync } from 'node:child_process'
import { doAct, fill, press, setDay, submit } from '../hands.mjs'
import { base, visit } from '../house.mjs'
import { ask, expectText, until } from '../stations.mjs'
import { dispatch, drawn, take } from '../visits.mjs'
import { here, openMatter } from './matter.mjs'
import { approveItems, closeCase, fileCase, fitsPhone, visitSite } from './steps.mjs'

const matter = openMatter('draw-to-police')
const { citizen, desk, expected, fromInbox, paper } = matter
const violation = '自动监测设备的采样管被拔出，插在装有清水的瓶中，上传的数据是伪造的。'
const police = '演示市公安局'
const record = '现场检查（勘察）笔录'
const line = { draw: '', valueAt: 0, picks: [], firm: '', task: '', file: '', transfer: '', letter: '' }

async function seal() {
  const page = await desk('zhidui')
  await visit(page, '/draws')
  await press(page, '准备抽查')
  await page.locator('.quotas').waitFor()
  line.valueAt = Math.ceil(Date.now() / 60_000 + 1) * 60_000
  const [day, time] = new Date(line.valueAt + 8 * 3_600_000).toISOString().slice(0, 16).split('T')
  await fill(page, '公开随机数', '公证处摇号的号码')
  await setDay(page, '公布日期', day)
  await fill(page, '公布时刻', time)
  await submit(page, '封存名单')
  await page.waitForURL(/\/draws\/./)
  line.draw = here(page)
  // Left open, the window would follow every signal of the other matters.
  await page.goto('about:blank')
  return citizen(`/public${line.draw}`, phone => expectText(phone, '名单已封存，尚未公开'))
}

async function draw() {
  await until('the public value', () => Date.now() > line.valueAt)
  const lead = await fromInbox('zhidui', line.draw, '录入公开随机数')
  await doAct(lead, '录入公开随机数', () => fill(lead, '公开随机数', '07 19 33'), '录入公开随机数')
  const second = await fromInbox('jianguan', line.draw, '复核并抽取')
  await doAct(second, '复核并抽取', () => fill(second, '公开随机数', '07 19 33'), '复核并抽取')
  await lead.locator('.draw-progress').waitFor()
  line.picks = (await ask(lead, `/api${line.draw}/lists`)).picks
}

async function inspect() {
  // Key units are drawn first. The cement works of the demo's third account has its visits used up by another walk.
  const pick = line.picks.find(one => !one.name.includes('同济'))
  Object.assign(line, { firm: pick.name, task: `/tasks/${pick.taskId}` })
  // The tasks of a draw lie in the inbox as one row.
  const lead = await fromInbox('zhidui', line.draw, '按抽取派发', { says: ['尚未派发'] })
  await visit(lead, line.task)
  await expectText(lead, line.firm, '双随机', ...pick.inspectors)
  // Whom chance sent may have no account in the demo.
  await dispatch(lead, `/api${line.task}`, ['秦雪峰', '陶雨桐'], '抽中的人员另有任务，改派。')
  await visitSite(matter, 'zhifa1', line.task, violation, [line.firm])
  line.file = await fileCase(matter, 'zhifa1', line.task, 'V011', violation)
}

async function propose() {
  const officer = await desk('zhifa1')
  await take(officer, `/api${line.file}`, 'propose-crime-transfer', {
    charge: '污染环境罪', basis: '《刑法》第三百三十八条', facts: '重点排污单位伪造自动监测数据，排放污染物。', suspects: '厂长赵某',
  })
  line.transfer = (await ask(officer, `/api${line.file}`)).tracks.at(-1).path
  const head = await fromInbox('juzhang', line.transfer, '批准移送', { says: [line.firm, '污染环境罪', violation] })
  await doAct(head, '批准移送', async () => {
    await approveItems(head)
    await fill(head, '意见和理由', '涉嫌犯罪，同意移送。')
  }, '批准移送')
}

async function deliver() {
  const page = await fromInbox('zhifa1', line.transfer, '移送公安机关', { says: ['涉嫌犯罪，同意移送。'] })
  const at = `/api${line.transfer}`
  for (const { material } of (await ask(page, `${at}/parts`)).materials.filter(one => one.missing))
    await take(page, at, 'enclose', { material, excuse: '本案没有这项材料。' })
  await take(page, at, 'deliver', { police, procuratorate: '演示市人民检察院', toCounty: false })
  line.letter = (await ask(page, at)).thing.number
  await paper(page, '移送书', [line.letter, police, line.firm, record])
  await fromInbox('jiancha', line.transfer, '抄送', { box: 'copied', says: [line.letter] })
}

async function takeOver() {
  const page = await fromInbox('gongan', line.transfer, '签收', { says: [line.letter, line.firm, record] })
  await doAct(page, '签收', () => fill(page, '备注', '材料已收到。'), '签收')
  await doAct(page, '决定立案', () => fill(page, '内容和理由', '有犯罪事实，决定立案侦查。'), '决定立案')
  const officer = await fromInbox('zhifa1', line.transfer, '移交涉案物品', { says: ['有犯罪事实，决定立案侦查。'] })
  await take(officer, `/api${line.transfer}`, 'hand-over', { goods: '采样管一根，水瓶一个', receiver: '韩立峰', fileIds: [await drawn(officer)] })
}

async function end() {
  const judgment = '判处厂长赵某有期徒刑六个月，对单位判处罚金。'
  const prosecutor = await fromInbox('jiancha', line.transfer, '告知刑事处理结果', { says: ['采样管一根'] })
  await take(prosecutor, `/api${line.transfer}`, 'result', { result: 'fined', text: judgment })
  await fromInbox('juzhang', line.transfer, '刑事处理结果已告知', { box: 'copied', says: [judgment] })
  const head = await fromInbox('juzhang', line.file, '移送后不再处罚', { says: ['人民法院已判处罚金'] })
  await fitsPhone(head)
  await doAct(head, '移送后不再处罚', async () => {
    await approveItems(head)
    await fill(head, '意见和理由', '人民法院已判处罚金。')
  }, '移送后不再处罚')
  await take(await fromInbox('zhifa1', line.transfer, '录入衔接平台'), `/api${line.transfer}`, 'enter', { entry: '已书面通报。' })
  await closeCase(matter, 'zhifa1', line.file, '已移送公安机关，法院已判决。', ['案件移送后无须再处罚', line.firm])
}

async function publish() {
  const lead = await desk('zhidui')
  const early = await (await fetch(`${base}/api/public${line.draw}`)).text()
  for (const pick of line.picks.filter(one => one.name !== line.firm)) await take(lead, `/api/tasks/${pick.taskId}`, 'dismiss', { reason: '全厂停产，无法检查' })
  // The house publishes by itself within the minute, and may have been first.
  await take(lead, `/api${line.draw}`, 'publish').catch(async fault => {
    if ((await ask(lead, `/api${line.draw}`)).thing.state !== 'published') throw fault
    expected(/^(409|422) POST .*\/publish$/)
  })
  const faults = await citizen(`/public${line.draw}`, async page => {
    await expectText(page, '家全部一致', line.firm)
    const [saved] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: '下载全部材料' }).click()])
    const verifier = new URL('../../../../tools/Qingjian.Verifier/bin/Release/qj-verify.dll', import.meta.url).pathname
    const { status, stdout, stderr } = spawnSync('dotnet', [verifier, await saved.path()], { encoding: 'utf8' })
    if (status !== 0) throw new Error(`qj-verify: ${stdout}${stderr}`)
  })
  return [...faults, ...line.picks.filter(pick => early.includes(pick.name)).map(pick => `${pick.name} was named before the last visit`)]
}

export default matter.walks([
  ['the lists are sealed', seal],
  ['two people draw', draw],
  ['a visit finds falsified data, and a case is filed', inspect],
  ['the leader approves the transfer', propose],
  ['the letter goes out, with a copy to the prosecutor', deliver],
  ['the police file it and get the goods', takeOver],
  ['after the judgment the case is closed', end],
  ['only now anybody learns who was drawn, and browser and verifier draw the same', publish],
])
