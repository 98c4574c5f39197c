// An order of 12345 with its clicks counted, and a citizen's complaint that joins it.
// They end in 不予处罚 and a reward: the enterprise mends at once what was its first offence.
import { choose, doAct, fill, inDays, press, setDay, shownDay, submit } from '../hands.mjs'
import { go, visit } from '../house.mjs'
import { ask, expectText } from '../stations.mjs'
import { dispatch, take } from '../visits.mjs'
import { openMatter, yuan } from './matter.mjs'
import { closeCase, confirmRules, fileCase, review, serve, visitSite } from './steps.mjs'

const matter = openMatter('complaint-to-reward')
const { citizen, desk, fromInbox, fromList, paper } = matter
const firm = '演示山阳同济水泥有限公司'
const crew = ['陶雨桐', '钱春']
const violation = '熟料露天堆放，没有遮盖。'
const reply = '经查，您反映的情况属实。'
const order = `12345热线工单
工单编号：SL${Date.now()}
办理期限：${inDays(6)} 17:00
来电人：孙满仓
事发地址：山阳县城关街道水泥厂北侧
问题分类：生态环境/大气污染/扬尘
诉求内容：夜里装卸熟料，灰很大。是${firm}的料场，我家不敢开窗。`
const mostClicks = 12
// The third grade where there is no fine.
const reward = 200
const line = { clicks: 0, code: '', complaint: '', number: '', task: '', file: '', decision: '' }

const complain = () => citizen('/public/complaint', async page => {
  await page.getByRole('radio', { name: '扬尘' }).click()
  await page.getByRole('textbox', { name: '事发地点' }).fill('厂区北门外的料场')
  await page.locator('.county select').selectOption('611024')
  await expectText(page, '会送到')
  await press(page, '下一步')
  await page.getByRole('textbox', { name: '经过' }).fill(`${firm}的料场没有遮盖，一刮风满街是灰。<script>alert(1)</script>`)
  await page.locator('input[type=file]').setInputFiles({ name: '料场.png', mimeType: 'image/png', buffer: await page.screenshot() })
  await page.locator('input[inputmode=tel]').fill('13900007777')
  await press(page, '下一步')
  await press(page, '发送投诉')
  line.code = await page.locator('.sent .code').innerText()
  await page.locator('[role=status]').waitFor({ state: 'detached' })
})

/** Every click in the office from the order to its reply goes through here. */
async function click(what) {
  await what.first().click()
  line.clicks++
}
const button = (page, name) => page.getByRole('button', { name, exact: true }).filter({ visible: true })

async function toList(page) {
  await go(page, '/')
  await click(page.locator('nav.side-menu').getByRole('link', { name: /^信访/ }))
  await page.waitForURL(/\/complaints/)
}

async function enter() {
  const page = await desk('zhidui')
  await toList(page)
  await click(button(page, '登记举报'))
  await page.locator('textarea[aria-label="粘贴工单"]:focus').waitFor()
  await page.keyboard.insertText(order)
  await page.getByText(/已填入 \d+ 项/).waitFor()
  await click(button(page, '登记'))
  await expectText(page, '最可能', '热线期限', '按期限倒排')
  await click(button(page, '受理并派发'))
  await click(button(page, '复制回告'))
  line.task = await page.locator('main a[href^="/tasks/"]', { hasText: '任务' }).getAttribute('href')
  // The pair that was proposed may have no accounts in the demo city.
  const [sent, { officers }] = [await ask(page, `/api${line.task}`), await ask(page, `/api${line.task}/officers`)]
  const [lead, second] = crew.map(name => officers.find(one => one.name === name).personId)
  if (sent.crew.map(one => one.name).join() !== crew.join()) await take(page, `/api${line.task}`, 'reassign', { lead, second, reason: '换人。' })
}

async function join() {
  const { id, number } = (await ask(await desk('zhidui'), `/api/complaints?q=${encodeURIComponent('厂区北门外的料场')}`)).items[0]
  Object.assign(line, { complaint: `/complaints/${id}`, number })
  const page = await fromInbox('zhidui', line.complaint, '受理', { says: ['<script>alert(1)</script>', '照片和录像', '并入正在办理的'] })
  if ((await page.innerText('main')).includes('13900007777')) throw new Error('the informant\'s telephone is shown unasked')
  await fill(page, '核查事项', '料场未遮盖，扬尘。')
  await press(page, '受理并入')
  await expectText(page, crew[0])
}

async function linkage() {
  const officer = await fromInbox('zhifa2', line.task, '接受', { says: ['料场未遮盖，扬尘。', '12345热线，'] })
  await doAct(officer, '退回', () => fill(officer, '退回理由', '没有写明是哪个料场'), '退回')
  const lead = await desk('zhidui')
  await dispatch(lead, `/api${line.task}`, crew, '北门外的熟料堆场')
  await toList(lead)
  await click(lead.locator('.el-table__row', { hasText: '夜里装卸熟料' }).locator('td:not(.el-table-column--selection)').locator('a, button'))
  await visitSite(matter, 'zhifa2', line.task, violation, ['北门外的熟料堆场'])
  // The page that is open follows by itself.
  await expectText(lead, violation, reply, '一并答复同一事项的其他 1 件')
  await click(button(lead, '审核并答复'))
  await click(button(lead, '复制答复'))
  await expectText(lead, '已答复', '已办结')
  console.log(`from the order to its reply: ${line.clicks} clicks`)
  return line.clicks <= mostClicks ? [] : [`${line.clicks} clicks from the order to its reply`]
}

async function mend() {
  const problem = `/problems/${(await ask(await desk('zhidui'), `/api/problems?q=${encodeURIComponent('熟料露天堆放')}`)).items[0].id}`
  const lead = await fromInbox('zhidui', problem, '交办', { says: ['熟料露天堆放'] })
  await doAct(lead, '交办', async () => {
    await fill(lead, '整改要求', '全部入棚或者遮盖。')
    await setDay(lead, '整改期限', inDays(10))
  }, '交办')
  const party = await fromInbox('qiye3', problem, '整改', { says: ['全部入棚或者遮盖。', shownDay(inDays(10))] })
  await doAct(party, '提交整改', async () => {
    await fill(party, '整改情况', '已全部入棚。')
    await party.locator('.el-dialog:visible input[type=file]').setInputFiles({ name: '入棚.png', mimeType: 'image/png', buffer: await party.screenshot() })
    await party.getByRole('link', { name: '入棚.png' }).waitFor()
  }, '提交整改')
  await fromInbox('zhidui', problem, '销号', { says: ['已全部入棚。'] })
  await doAct(lead, '销号', () => fill(lead, '验收意见', '对照前后照片，已入棚。'), '销号')
  await expectText(lead, '已销号')
  return await lead.locator('.pair img').count() === 2 ? [] : ['no pair of photos']
}

/** Where the exceedance was walked before, none waits any more. */
async function rules() {
  if ((await ask(await desk('fagui'), '/api/rules?state=waiting')).items.length > 0) await confirmRules(matter)
}

async function investigate() {
  line.file = await fileCase(matter, 'zhifa2', line.task, 'V031', violation)
  const [page, at] = [await desk('zhifa2'), `/api${line.file}`]
  const evidenceIds = [(await ask(page, at)).evidence[0].evidence.id]
  const proofs = ['first', 'slight-harm', 'corrected'].map(conditionId => ({ conditionId, note: '见现场笔录和整改照片。', evidenceIds }))
  await take(page, at, 'basis', { key: 'V031/code/open', reason: '违法行为发生在法典施行之后。' })
  await take(page, at, 'claim-ground', { itemId: 'first-offence', kind: 'may', proofs })
  await take(page, at, 'submit-report', {
    course: '现场检查，核对整改情况。', conclusion: '初次违法，危害后果轻微，已及时改正。', warning: false, withFine: false, other: [], complex: false, publicInterest: false,
  })
  await review(matter, line.file, ['首违不罚'])
}

async function pardon() {
  const head = await fromInbox('juzhang', line.file, '作出不予处罚决定', { says: ['首违不罚'] })
  await doAct(head, '作出不予处罚决定', () => fill(head, '教育内容和改正情况', '已讲解物料密闭的要求，企业已改正。'), '作出不予处罚决定')
  const officer = await fromInbox('zhifa2', line.file, '送达决定书')
  line.decision = (await officer.locator('.papers tr', { hasText: '处罚决定书' }).locator('td').nth(1).innerText()).trim()
  await serve(officer, '处罚决定书', '张宏怡')
  const party = await fromInbox('qiye3', line.file.replace('cases', 'my-cases'), '查看决定书', { says: [line.decision] })
  await paper(party, '不予行政处罚决定书', [line.decision, firm, '初次违法', '已讲解物料密闭的要求'])
  const told = (await party.innerText('main')).match(/13900007777|一刮风/g) ?? []
  await closeCase(matter, 'zhifa2', line.file, '不予处罚，已改正。', [line.decision])
  return told.map(words => `the enterprise reads “${words}” of the informant`)
}

async function answer() {
  const lead = await desk('zhidui')
  await visit(lead, line.complaint)
  await expectText(lead, violation, '不予')
  await press(lead, '提出奖励')
  await lead.locator('form.form-page:visible').waitFor()
  await choose(lead, '等级', '三级')
  await submit(lead, '提出奖励')
  const head = await fromInbox('juzhang', await lead.locator('main dd a[href^="/rewards/"]').getAttribute('href'), '批准', { says: [yuan(reward)] })
  await doAct(head, '批准')
  await expectText(head, '无需提供姓名')
}

async function pay() {
  let payCode = ''
  const faults = await citizen(`/public/complaints?code=${line.code}`, async page => {
    await expectText(page, line.number, reply, '领取码', yuan(reward))
    payCode = await page.locator('.reward b').innerText()
  })
  // Nothing waits in an inbox for somebody who may never come: he shows the number of his complaint.
  const lead = await fromList('zhidui', '/rewards', line.number, { says: [yuan(reward)] })
  await doAct(lead, '发放', () => fill(lead, '领取码', payCode), '发放')
  await expectText(lead, '已发放')
  return faults
}

export default matter.walks([
  ['a citizen complains by telephone', complain],
  ['an order of 12345 is pasted, accepted and dispatched', enter],
  ['the complaint joins its task', join],
  ['the task is returned and sent again; its findings answer both, within twelve clicks of the order', linkage],
  ['the problem is mended and closed by another', mend],
  ['the legal desk confirms the rules', rules],
  ['the report proposes no penalty', investigate],
  ['不予处罚 is decided and served, and the case is closed', pardon],
  ['a reward is approved', answer],
  ['whoever brings the code is paid', pay],
])
