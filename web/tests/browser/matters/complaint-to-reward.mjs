// A complaint that ends in 不予处罚 and a reward: the enterprise mends at once what was its first offence.
import { choose, doAct, fill, inDays, press, setDay, submit } from '../hands.mjs'
import { ask, expectText } from '../stations.mjs'
import { dispatch, take } from '../visits.mjs'
import { openMatter, yuan } from './matter.mjs'
import { closeCase, fileCase, review, serve, visitSite } from './steps.mjs'

const matter = openMatter('complaint-to-reward')
const { citizen, desk, fromInbox, fromList, paper } = matter
const firm = '演示山阳同济水泥有限公司'
const crew = ['陶雨桐', '钱春']
const violation = '熟料露天堆放，没有遮盖。'
const reply = '情况属实，企业已将物料全部入棚；系初次违法，不予处罚。'
// The third grade where there is no fine.
const reward = 200
const line = { code: '', complaint: '', number: '', task: '', file: '', decision: '' }

const complain = () => citizen('/public/complaint', async page => {
  await page.getByRole('radio', { name: '黑烟' }).click()
  await page.getByRole('textbox', { name: '在哪里' }).fill('厂区北门外的料场')
  await page.locator('.county select').selectOption('611024')
  await expectText(page, '会送到')
  await press(page, '下一步')
  await page.getByRole('textbox', { name: '经过' }).fill('料场没有遮盖，一刮风满街是灰。<script>alert(1)</script>')
  await page.locator('input[type=file]').setInputFiles({ name: '料场.png', mimeType: 'image/png', buffer: await page.screenshot() })
  await page.locator('input[inputmode=tel]').fill('13900007777')
  await press(page, '下一步')
  await press(page, '发送投诉')
  line.code = await page.locator('.sent .code').innerText()
  await page.locator('[role=status]').waitFor({ state: 'detached' })
})

async function accept() {
  const { id, number } = (await ask(await desk('zhidui'), `/api/complaints?q=${encodeURIComponent('厂区北门外的料场')}`)).items[0]
  Object.assign(line, { complaint: `/complaints/${id}`, number })
  const page = await fromInbox('zhidui', line.complaint, '受理', { says: ['<script>alert(1)</script>', '照片和录像'] })
  if ((await page.innerText('main')).includes('13900007777')) throw new Error('the informant\'s telephone is shown unasked')
  await doAct(page, '受理', async () => {
    await fill(page, '反映事项', '料场未遮盖，扬尘。')
    await fill(page, '被反映的企业', firm)
    await page.locator('.el-select-dropdown__item:visible', { hasText: firm }).click()
  }, '受理')
  const clue = await page.locator('p.line a[href^="/clues/"]').getAttribute('href')
  line.task = `/tasks/${(await take(page, `/api${clue}`, 'verify', { opinion: '有照片，现场核查。' })).taskId}`
  await take(page, `/api${line.task}`, 'triage', { priority: 'normal', alert: false, instruction: '看料场遮盖和喷淋。' })
  await dispatch(page, `/api${line.task}`, crew)
}

async function linkage() {
  const officer = await fromInbox('zhifa2', line.task, '接受', { says: ['料场未遮盖，扬尘。'] })
  await doAct(officer, '退回', () => fill(officer, '退回理由', '没有写明是哪个料场'), '退回')
  const lead = await fromInbox('zhidui', line.task, '派发', { says: ['没有写明是哪个料场'] })
  await dispatch(lead, `/api${line.task}`, crew, '北门外的熟料堆场')
  await visitSite(matter, 'zhifa2', line.task, violation, ['北门外的熟料堆场'])
  // The page that is open follows by itself.
  await expectText(lead, violation)
  await fromInbox('zhidui', line.task, '核验', { says: [violation] })
  await doAct(lead, '核验通过', undefined, '核验通过')
  await doAct(lead, '办结', undefined, '办结')
  await expectText(lead, '已办结', '没有写明是哪个料场', '北门外的熟料堆场', violation, crew[0])
}

async function mend() {
  const problem = `/problems/${(await ask(await desk('zhidui'), `/api/problems?q=${encodeURIComponent('熟料露天堆放')}`)).items[0].id}`
  const lead = await fromInbox('zhidui', problem, '交办', { says: ['熟料露天堆放'] })
  await doAct(lead, '交办', async () => {
    await fill(lead, '整改要求', '全部入棚或者遮盖。')
    await setDay(lead, '整改期限', inDays(10))
  }, '交办')
  const party = await fromInbox('qiye3', problem, '整改', { says: ['全部入棚或者遮盖。', inDays(10)] })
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

async function investigate() {
  line.file = await fileCase(matter, 'zhifa2', line.task, 'V031', violation)
  const [page, at] = [await desk('zhifa2'), `/api${line.file}`]
  const evidenceIds = [(await ask(page, at)).evidence[0].evidence.id]
  const proofs = ['first', 'slight-harm', 'corrected'].map(conditionId => ({ conditionId, note: '见现场笔录和整改照片。', evidenceIds }))
  await take(page, at, 'basis', { key: 'V031/code/open', reason: '违法行为发生在法典施行之后。' })
  await take(page, at, 'claim-ground', { itemId: 'first-offence', kind: 'may', proofs })
  await take(page, at, 'submit-report', {
    course: '现场检查，核对整改情况。', conclusion: '初次违法，危害后果轻微，已及时改正。', warning: false, withFine: false, other: [], complex: false, publicInterest: false,
    strict: true,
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
  const lead = await fromInbox('zhidui', line.complaint, '答复', { says: [violation, '不予'] })
  await doAct(lead, '答复', () => fill(lead, '答复', reply), '答复')
  await press(lead, '提出奖励')
  await lead.locator('form.form-page:visible').waitFor()
  await choose(lead, '等级', '三级')
  await submit(lead, '提出奖励')
  const head = await fromInbox('juzhang', await lead.locator('p.line a[href^="/rewards/"]').getAttribute('href'), '批准', { says: [yuan(reward)] })
  await doAct(head, '批准')
  await expectText(head, '不问姓名')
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
  ['the complaint becomes a clue and a task', accept],
  ['the task is returned, sent again, checked and closed, all on one page', linkage],
  ['the problem is mended and closed by another', mend],
  ['the report proposes no penalty', investigate],
  ['不予处罚 is decided and served, and the case is closed', pardon],
  ['the informant is answered, and a reward approved', answer],
  ['whoever brings the code is paid', pay],
])
