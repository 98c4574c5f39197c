// An enterprise is visited only so often in a year.
import { expect } from '@playwright/test'
import { choose, doAct, fill, picture, press, submit } from './hands.mjs'
import { base, password, visit } from './house.mjs'
import { ask, expectText, inOrder, openLine } from './stations.mjs'
import { useUpVisits } from './visits.mjs'

const { desk, walks, expected } = openLine()
const crew = ['陶雨桐', '钱春']

async function overCap() {
  const [lead, head] = [await desk('zhidui'), await desk('juzhang')]
  const send = async () => {
    await choose(lead, '主办人', crew[0])
    await choose(lead, '协办人', crew[1])
  }
  const [firm] = (await ask(lead, `/api/sources?q=${encodeURIComponent('演示山阳同济水泥')}`)).items
  await useUpVisits(lead, firm.id, crew)
  await visit(lead, `/sources/${firm.id}`)
  await press(lead, '派发检查')
  await lead.locator('.el-dialog:visible .el-radio').first().click()
  await fill(lead, '检查事项', '危险废物台账')
  await press(lead, '发起任务')
  // The visits that used up the cap are still to be made, so the page offers to join them.
  await lead.getByRole('button', { name: '仍然登记' }).click()
  await lead.getByText('该企业当年已安排检查').waitFor()
  await send()
  const refused = await submit(lead, '派发').catch(fault => fault.message)
  if (!refused?.includes('请申请超频次检查')) throw new Error(`past the cap: ${refused}`)
  expected(/^422 POST .*\/dispatch$/)
  await picture(lead, '54-over-cap')
  const task = new URL(lead.url()).pathname
  await lead.goto(base + task)
  await doAct(lead, '申请超频次检查', () => fill(lead, '依据和理由', '上级交办的专项检查'), '申请')
  await visit(head, task)
  await doAct(head, '批准超频次检查', () => press(head, '批准超频次检查'))
  await expectText(lead, '沈卫东')
  await doAct(lead, '派发', send, '派发')
  await expectText(lead, '待接受', '上级交办的专项检查')
}

async function signTogether() {
  const head = await desk('juzhang')
  await visit(head, '/')
  const section = head.getByRole('region', { name: '检查前审批' })
  await section.waitFor()
  for (const rest of await section.getByRole('button', { name: '其余' }).all()) await rest.click()
  const rows = section.getByRole('listitem').filter({ hasText: '同济水泥' })
  const [warned, routine] = [rows.filter({ hasText: '超过年度频次，须单独签' }), rows.filter({ has: head.locator('.el-checkbox') })]
  await expect(warned).toContainText(crew.join('、'))
  await expect(warned.locator('.el-checkbox')).toHaveCount(0)
  await expect(head.locator('main .el-checkbox.is-checked')).toHaveCount(0)
  const count = await routine.count()
  for (const row of await routine.all()) await row.locator('.el-checkbox').click()
  await head.getByRole('region', { name: '一次签批' }).getByLabel('密码').fill(password)
  await picture(head, '55-sign-together')
  await head.getByRole('button', { name: `批准并签名（${count} 件）` }).click()
  await expect(routine).toHaveCount(0)
  await expect(warned).toHaveCount(1)
}

inOrder(walks([
  ['a visit over the cap needs a reason and the leader', overCap],
  ['the leader signs the routine visits with one password, and not the one over the cap', signTogether],
]))
