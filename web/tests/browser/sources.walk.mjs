// The file of a source and what is kept beside it: a past day, an import with faults taken back, a list, and credit that is disputed.
import { visit } from './house.mjs'
import { doAct, fill, openRow, picture, press, submit, today } from './hands.mjs'
import { ask, expectText, inOrder, openLine } from './stations.mjs'

const { desk, walks } = openLine()
// The year before has its results already.
const year = String(Number(today().slice(0, 4)) - 2)
const firm = { id: '', name: '' }

async function pastDay() {
  const page = await desk('jianguan')
  const found = (await ask(page, '/api/sources?size=1')).items[0]
  Object.assign(firm, { id: found.id, name: found.name })
  await openRow(page, '/sources', firm.name, firm.name)
  const yesterday = new Date(Date.parse(today()) - 86_400_000).toISOString().slice(0, 10)
  await visit(page, `/sources/${firm.id}?on=${yesterday}`)
  await expectText(page, firm.name, '24:00 的档案，不含此后的变化')
  await picture(page, '41-past-day')
  await press(page, '回到现在')
  await expectText(page, '信用和风险', '联系人')
}

async function faultyList() {
  const head = await desk('zhidui')
  await visit(head, '/fines/import')
  await head.locator('.el-radio-button.is-active', { hasText: '缴款' }).waitFor()
  const page = await desk('jianguan')
  await visit(page, '/sources/import?kind=enterprises')
  const rows = ['企业名称,统一社会信用代码,行业代码,区划代码', '演示导入一厂,91130200699229617X,3011,611002', '演示导入二厂,123,3011,611002']
  await page.locator('input[type=file]').setInputFiles({ name: '企业.csv', mimeType: 'text/csv', buffer: Buffer.from(rows.join('\n')) })
  await expectText(page, '退回 1 行', '123')
  await picture(page, '42-faulty-list')
  await press(page, '导入 1 行')
  await expectText(page, '撤销本次导入')
  await press(page, '撤销本次导入')
  await fill(page, '撤销理由', '导错了清单')
  await submit(page, '撤销本次导入')
  const left = await ask(page, `/api/sources?q=${encodeURIComponent('演示导入')}`)
  if (left.total !== 0) throw new Error(`${left.total} enterprises of the list are left`)
}

async function doubled() {
  const page = await desk('jianguan')
  await visit(page, '/sources/import?kind=enterprises')
  const rows = ['企业名称,无代码,行业代码,区划代码,经度,纬度', ...['有限公司', '厂'].map(form => `演示重复建材${form},是,3011,611002,109.9301,33.8701`)]
  await page.locator('input[type=file]').setInputFiles({ name: '企业.csv', mimeType: 'text/csv', buffer: Buffer.from(rows.join('\n')) })
  await press(page, '导入 2 行')
  await expectText(page, '已导入 2 行')
  const two = (await ask(page, `/api/sources?q=${encodeURIComponent('演示重复建材')}`)).items

  await visit(page, '/sources')
  await press(page, '新增企业')
  await fill(page, '企业名称', '演示重复建材股份有限公司')
  await page.keyboard.press('Tab')
  await page.locator('.alike', { hasText: '已登记' }).waitFor()

  await visit(page, '/sources/doubles')
  await page.getByRole('button', { name: '并入“演示重复建材' }).click()
  await fill(page, '合并理由', '营业执照为同一家')
  await submit(page, '合并')
  const [kept] = (await ask(page, `/api/sources?q=${encodeURIComponent('演示重复建材')}`)).items
  await visit(page, `/sources/${two.find(one => one.id !== kept.id).id}`)
  await expectText(page, '该档案已并入其他企业')
  if (await page.locator('main').getByRole('button', { name: '更多' }).count()) throw new Error('a merged file can still be changed')
  await picture(page, '45-merged')
  await page.getByRole('link', { name: '该档案已并入其他企业' }).click()
  await page.waitForURL(`**/sources/${kept.id}`)
}

async function listed() {
  const page = await desk('jianguan')
  await visit(page, `/sources/${firm.id}`)
  await press(page, '更多')
  await page.getByRole('menuitem', { name: '提出列入名单' }).click()
  await page.locator('.el-dialog:visible .form-field', { hasText: '名单' }).locator('.el-select').last().click()
  await page.locator('.el-select-dropdown__item:visible', { hasText: '特殊监管' }).click()
  await fill(page, '列入理由', '群众多次反映夜间异味')
  await submit(page, '提出')
  const lead = await desk('zhidui')
  await openRow(lead, '/listings', firm.name, firm.name)
  await doAct(lead, '列入', () => fill(lead, '审核意见', '两次现场核实有异味'), '列入')
  await expectText(lead, '在列')
  await doAct(lead, '移出', () => fill(lead, '理由', '整改完成，连续三个月没有投诉'), '移出')
  await expectText(lead, '已移出', '整改完成')
  await picture(lead, '43-removed')
}

async function disputed() {
  const page = await desk('jianguan')
  await visit(page, '/credit')
  await press(page, '开展初评')
  await fill(page, '评价年度', year)
  await submit(page, '开展初评')
  const enterprise = await desk('qiye1')
  await visit(enterprise, '/credit')
  await enterprise.locator('.el-table__body tr.el-table__row', { hasText: year }).locator('button, a').first().click()
  await expectText(enterprise, `${year} 年度环境信用评价`, '扣分情形')
  await doAct(enterprise, '提出异议', () => fill(enterprise, '理由', '督办单所列时段为标准气校准'), '提出异议')
  await expectText(enterprise, '有异议')
  const lead = await desk('zhidui')
  await visit(lead, new URL(enterprise.url()).pathname)
  await doAct(lead, '复核', () => fill(lead, '答复企业的理由', '校准记录与时段一致，维持得分'), '复核')
  await expectText(lead, '已复核', '校准记录与时段一致')
  await picture(lead, '44-reviewed')
}

inOrder(walks([
  ['a file is read as it stood on a past day', pastDay],
  ['a list with a fault is taken in and taken back', faultyList],
  ['a double is named while one registers it, and its merged file leads to the one that stayed', doubled],
  ['a firm is put on a list and removed with a reason', listed],
  ['a firm disputes its credit', disputed],
], name => `sources: ${name}`))
