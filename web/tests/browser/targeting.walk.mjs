// A list to inspect is made and voided; a tried weight and threshold become a draft; a portrait opens from the file of its enterprise.
import { fill, picture, press, submit } from './hands.mjs'
import { visit } from './house.mjs'
import { ask, expectText, inOrder, openLine } from './stations.mjs'
import { take } from './visits.mjs'

const { desk, walks } = openLine()

// It is not started: its tasks would stand in the way of other walks.
async function list() {
  const lead = await desk('shangzhou')
  await visit(lead, '/target-ranks')
  await expectText(lead, '估计发现率')
  await press(lead, '生成检查名单')
  await fill(lead, '检查家数', '3')
  await submit(lead, '生成名单')
  await expectText(lead, '随机抽取', '已按种子重新抽取，结果一致')
  await picture(lead, '79-target-list')
  await take(lead, `/api${new URL(lead.url()).pathname}`, 'void', { reason: '另行安排' })
}

async function tune() {
  const supervisor = await desk('jianguan')
  await visit(supervisor, '/model-tuning?along=P02')
  await supervisor.getByRole('slider').press('ArrowLeft')
  await expectText(supervisor, '恒值 0.6 → 0.55')
  await supervisor.getByRole('spinbutton', { name: '废气小时数' }).fill('8')
  await press(supervisor, '重新核查')
  await expectText(supervisor, '恒值的废气小时数 6 → 8', '仅复算部分命中')
  await press(supervisor, '起草调整')
  await submit(supervisor, '起草')
  await expectText(supervisor, '“恒值”的权重由0.6改为0.55', '废气小时数由6改为8')
}

async function portrait() {
  const supervisor = await desk('jianguan')
  await visit(supervisor, `/sources/${(await ask(supervisor, '/api/sources?q=望江水泥')).items[0].id}`)
  await press(supervisor, '画像')
  await expectText(supervisor, '与同类相比', '非金属矿物制品业企业', '最相近的同类')
  await visit(supervisor, '/portraits?kind=agency')
  await supervisor.locator('a.sitter').first().click()
  await expectText(supervisor, '人均现场检查')
}

inOrder(walks([['a list to inspect is made', list], ['a tried weight becomes a draft', tune], ['portraits open', portrait]]))
