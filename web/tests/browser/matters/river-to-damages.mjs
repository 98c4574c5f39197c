// A river that turns bad and leads to a joint inspection and 损害赔偿. Sections of rivers carry no data, so it begins with the engineer's clue.
import { choose, doAct, fill, inDays, press, today } from '../hands.mjs'
import { visit } from '../house.mjs'
import { ask, expectText } from '../stations.mjs'
import { dispatch, drawn, take } from '../visits.mjs'
import { here, openMatter, yuan } from './matter.mjs'
import { approveItems, fileCase, visitSite } from './steps.mjs'

const matter = openMatter('river-to-damages')
const { desk, fromInbox, paper } = matter
const firm = '演示商州竹园污水处理有限公司'
const sign = '丹江竹园断面氨氮连续三日劣于Ⅴ类，上游断面正常，两断面之间只有这一家排污单位。'
const violation = '污水未经处理，经厂区南侧的暗管排入丹江。'
const harm = '排口下游两公里河段水质恶化，鱼类死亡。'
const [appraised, agreed] = [386_400, 380_000]
const line = { clue: '', task: '', file: '', claim: '' }
const act = (page, name, fields) => take(page, `/api${line.claim}`, name, { on: today(), ...fields })

async function register() {
  const page = await desk('jiankong')
  await visit(page, '/clues')
  await press(page, '登记线索')
  await page.locator('form.form-page:visible').waitFor()
  await choose(page, '线索来源', '自动监控发现')
  await fill(page, '被反映的企业', firm)
  await page.locator('.el-select-dropdown__item:visible', { hasText: firm }).click()
  await choose(page, '环境要素', '水')
  await fill(page, '事项', sign)
  await press(page, '登记')
  await page.waitForURL(/\/clues\/[\da-f]{32}/)
  line.clue = here(page)
}

async function join() {
  const lead = await fromInbox('zhidui', line.clue, '初核', { says: [sign] })
  line.task = `/tasks/${(await take(lead, `/api${line.clue}`, 'verify', { opinion: '会同商州分局现场核查。' })).taskId}`
  await take(lead, `/api${line.task}`, 'triage', { priority: 'normal', alert: false, instruction: '沿河排查排口。' })
  await visit(lead, line.task)
  await doAct(lead, '协同或抄送', () => choose(lead, '人员', '曹建国'), '通知')
  await dispatch(lead, `/api${line.task}`, ['秦雪峰', '陶雨桐'])
  await fromInbox('shangzhou', line.task, '接受', { box: 'copied', says: [sign, '秦雪峰'] })
}

async function inspect() {
  const note = '沿河步行排查两公里，没有发现别的排口。'
  await visitSite(matter, 'zhifa1', line.task, violation, [sign, '曹建国'])
  const partner = await fromInbox('shangzhou', line.task, '登记协同情况', { says: [violation] })
  await doAct(partner, '登记协同情况', () => fill(partner, '情况', note), '登记协同情况')
  await take(await fromInbox('zhidui', line.task, '核验', { says: [violation, note] }), `/api${line.task}`, 'verify')
  line.file = await fileCase(matter, 'zhifa1', line.task, 'V005', violation)
}

async function claim() {
  const officer = await desk('zhifa1')
  await take(officer, `/api${line.file}`, 'raise-damage-clue', { harm })
  line.claim = (await ask(officer, `/api${line.file}`)).tracks.at(-1).path
  await act(officer, 'screen', { text: '损害属实，建议启动索赔。' })
  const head = await fromInbox('juzhang', line.claim, '决定是否启动索赔', { says: [harm, '损害属实，建议启动索赔。'] })
  await doAct(head, '启动索赔', async () => {
    await approveItems(head)
    await fill(head, '审批意见', '同意启动索赔。')
    await fill(head, '磋商部门', '演示市生态环境局')
  }, '启动索赔')
}

async function agree() {
  const page = await fromInbox('zhifa1', line.claim, '登记鉴定评估', { says: ['演示市生态环境局'] })
  await act(page, 'appraise', { text: '三名专家出具意见。', amount: appraised, fileIds: [await drawn(page)] })
  await act(page, 'talk', { text: '赔偿义务人认可损害事实。' })
  await act(page, 'agree', { text: '一次缴清，用于替代修复。', amount: agreed, performBy: inDays(30), fileIds: [await drawn(page)] })
  await act(page, 'pay', { amount: agreed, receipt: '损赔0001' })
  await expectText(page, '损赔0001')
  await doAct(page, '提请验收', () => fill(page, '情况', '赔偿金已全部到账。'), '提请验收')
}

async function accept() {
  const paid = new RegExp(`应缴 ${yuan(agreed).source} 元，已缴 ${yuan(agreed).source} 元`)
  const head = await fromInbox('juzhang', line.claim, '验收', { says: [yuan(appraised), paid, '赔偿金已全部到账。'] })
  await doAct(head, '验收通过', async () => {
    await approveItems(head)
    await fill(head, '情况', '协议已履行完毕。')
  }, '验收通过')
  await expectText(head, '已验收')
  await paper(head, '损害赔偿', [firm, harm, '同意启动索赔。'])
}

export default matter.walks([
  ['the engineer registers what the section shows', register],
  ['the branch is asked to come along', join],
  ['both units say what they found, and a case is filed', inspect],
  ['the leader starts the claim', claim],
  ['the damage is appraised, agreed and paid', agree],
  ['the leader accepts it with the same sums before him', accept],
])
