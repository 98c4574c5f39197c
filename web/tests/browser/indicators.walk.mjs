// An indicator of the plan opens the rows that it counts, and a row opens its thing.
import { picture } from './hands.mjs'
import { asPages, base, visit } from './house.mjs'
import { expectText, inOrder, openLine } from './stations.mjs'

const { desk, walks } = openLine()

async function setTarget(lead, leader) {
  const post = (who, path, body) => who.request.post(`${base}/api${path}`, { ...body, headers: asPages, failOnStatusCode: true })
  const table = '文号,规划名称,发布机关,施行日期,规划期末年份,指标名称,目标值,属性\n演环发1号,执法规划,演示市生态环境局,2026-01-01,2030,执法人员持证上岗率,95,约束性'
  const file = { name: '规划指标.csv', mimeType: 'text/csv', buffer: Buffer.from(table) }
  const { id } = await (await post(lead, '/imports/plan-targets', { multipart: { file } })).json()
  const { madePath } = await (await post(lead, `/imports/batches/${id}/take`, { data: {} })).json()
  await post(leader, `${madePath}/enact`, { data: { version: 1, reason: '逐项核对，与规划原文一致' } })
}

async function open() {
  const leader = await desk('juzhang')
  await setTarget(await desk('zhidui'), leader)
  await visit(leader, '/indicators')
  const card = leader.getByRole('article', { name: '执法人员持证上岗率' })
  const [, all] = /\d+ \/ (\d+)/.exec(await card.innerText())
  await picture(leader, '74-indicators')
  await card.getByRole('link').click()
  await expectText(leader, '持证上岗率明细', `共 ${all} 条`, '执法证今天有效')
  await picture(leader, '75-indicator-rows')
  await leader.locator('.el-table__body:visible').getByRole('link').first().click()
  await leader.waitForURL(/\/people\//)
}

inOrder(walks([['an indicator opens its rows', open]]))
