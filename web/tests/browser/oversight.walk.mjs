// A directed oversight from its plan to the opinion, and a branch that applies to be a model unit.
import { choose, doAct, fill, picture, press, submit } from './hands.mjs'
import { visit } from './house.mjs'
import { expectText, inOrder, openLine } from './stations.mjs'

const { desk, walks } = openLine()

async function inspect() {
  const lead = await desk('zhidui')
  await visit(lead, '/oversights')
  await press(lead, '制定稽查计划')
  await lead.getByRole('menuitem', { name: /定向稽查/ }).click()
  await lead.locator('.el-dialog:visible').waitFor()
  await choose(lead, '被稽查单位', '山阳分局')
  await fill(lead, '稽查事项', '群众反映检查走过场')
  await choose(lead, '另一名稽查人员', '许思远')
  await submit(lead, '制定计划')
  await doAct(lead, '记录问题', async () => {
    await choose(lead, '问题类别', '执法程序')
    await lead.getByRole('textbox', { name: /^问题 / }).fill('夜间巡查只有一名持证人员到场')
    await fill(lead, '违反的规定', '《中华人民共和国行政处罚法》第四十二条')
    await fill(lead, '整改要求', '保证两名持证人员同时到场')
  }, '记录问题')
  await doAct(lead, '提交稽查意见', () => fill(lead, '总体评价', '总体规范，个别环节不到位。'), '提交稽查意见')
  await expectText(lead, '待签发', '夜间巡查只有一名持证人员到场')
  await picture(lead, '80-oversight')
}

async function apply() {
  const head = await desk('shanyang')
  await visit(head, '/model-units/apply')
  await fill(head, '建设情况', '业务用房已改造，全员持证上岗。')
  await press(head, '空白项按满分填入')
  await picture(head, '81-model-unit')
  await submit(head, '申报')
  await expectText(head, '待评审', /在岗执法人员\d+人，持证\d+人/)
}

inOrder(walks([['an oversight is planned, finds and concludes', inspect], ['a branch scores itself beside its figures', apply]]))
