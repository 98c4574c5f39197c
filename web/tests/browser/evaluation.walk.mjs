// A figure of the evaluation opens its rows; a conclusion ends in an improvement; a drill ranks by an entered score.
import { choose, fill, inDays, picture, press, setDay, submit, today } from './hands.mjs'
import { visit } from './house.mjs'
import { expectText, inOrder, openLine } from './stations.mjs'

const { desk, walks } = openLine()

async function open(page, word) {
  await press(page, word)
  await page.locator('.el-dialog:visible').waitFor()
}

async function conclude() {
  const lead = await desk('zhidui')
  await visit(lead, '/evaluation?part=gauges')
  await lead.getByRole('row', { name: /^平均在岗人数/ }).getByRole('link').first().click()
  await expectText(lead, '平均在岗人数明细', '秦雪峰')

  await visit(lead, `/evaluation?from=${today().slice(0, 4)}-01-01`)
  await open(lead, '作出评估结论')
  await fill(lead, '名称', '年度执法效能评估')
  await fill(lead, '评估结论', '人均办案量偏低。')
  await submit(lead, '作出结论')
  await expectText(lead, '作出结论时的数据', '人均办案量')
  await lead.getByText('构成和逐月变化').last().click()
  await expectText(lead, '案件来源（合计）', '决定数')
  await open(lead, '交办改进事项')
  await fill(lead, '薄弱环节', '办案偏少')
  await fill(lead, '改进要求', '从超标线索中查办案件')
  await choose(lead, '衡量的指标', '人均办案量')
  await choose(lead, '责任人', '秦雪峰')
  await setDay(lead, '完成期限', inDays(3))
  await submit(lead, '交办改进事项')
  await lead.getByRole('link', { name: '办案偏少', exact: true }).click()
  await expectText(lead, '的人均办案量', '评估时', '现在')
  await picture(lead, '76-improvement')
}

async function drill() {
  const lead = await desk('zhidui')
  await visit(lead, '/drills')
  await open(lead, '发起活动')
  await picture(lead, '77-drill-plan')
  await submit(lead, '发起')
  await expectText(lead, '个人名次')
  await open(lead, '录入成绩')
  await choose(lead, '参加人员', '窦文博')
  await fill(lead, '成绩', '90')
  await submit(lead, '录入成绩')
  await lead.getByRole('row', { name: /窦文博.*27分/ }).waitFor()
  await picture(lead, '78-drill-ranks')
}

inOrder(walks([['an evaluation is concluded and ends in an improvement', conclude], ['a drill ranks its people', drill]]))
