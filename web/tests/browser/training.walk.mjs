// From the order of a county to the certificate of an officer.
import { choose, doAct, fill, picture, press, setDay, submit, tick, today } from './hands.mjs'
import { visit } from './house.mjs'
import { expectText, inOrder, openLine } from './stations.mjs'

const { desk, walks, expected } = openLine()
const title = '流量计现场比对'
const here = page => new URL(page.url()).pathname
const send = (page, path, body) => page.evaluate(async ([address, form]) => (await fetch(address, {
  method: 'POST', headers: { 'Content-Type': 'application/json', 'X-Requested-With': 'qingjian' }, body: JSON.stringify(form),
})).json(), [path, body])

async function orderToCertificate() {
  const [centre, county, trainer] = [await desk('zhidui'), await desk('shangzhou'), await desk('zhifa1')]
  const { id: courseId } = await send(centre, '/api/courses', { title, kind: 'device', deviceKind: 'B07', tier: 'basic', hours: 4, validMonths: 36 })
  await send(centre, '/api/exam-questions', { courseId, kind: 'caseAnalysis', stem: '两台流量计读数相差很大，怎样查？', options: [], solution: '先查堰槽，再查参数。' })
  await visit(centre, `/exam-questions?courseId=${courseId}`)
  await press(centre, '录入试题')
  await fill(centre, '题干', '比对前先做什么？')
  await centre.getByLabel('选项A').fill('签字')
  await centre.getByLabel('选项B').fill('校准')
  await tick(centre, 'B')
  await picture(centre, 'training-question')
  await submit(centre, '保存')

  await visit(county, `/courses/${courseId}`)
  await press(county, '点单')
  await fill(county, '人数', '3')
  await submit(county, '点单')
  await visit(centre, '/training-demand')
  await press(centre, '安排培训', { within: centre.locator('main section', { hasText: title }) })
  await fill(centre, '地点或会议号', '污水处理厂')
  await setDay(centre, '开始时间', `${today()} 00:00`)
  await choose(centre, '讲师', '秦雪峰')
  await submit(centre, '安排')
  await expectText(centre, '待讲师确认', '商州分局点单')

  await visit(trainer, here(centre))
  await doAct(trainer, '接受授课')
  await visit(county, here(centre))
  await doAct(county, '报名')
  await expectText(trainer, '1人，名额3人')
  await doAct(trainer, '登记出勤', undefined, '登记')
  await doAct(county, '评价', async () => {
    for (const stars of await county.locator('.el-dialog:visible .el-rate').all()) await stars.locator('.el-rate__item').last().click()
  }, '提交评价')
  await press(centre, '发布考试')
  await expectText(centre, '已举办')
  await centre.getByText('满分 22 分').waitFor()
  await picture(centre, 'training-rule')
  await submit(centre, '发布')
  await expectText(centre, '已发布')

  await visit(county, here(centre))
  await press(county, '参加考试')
  await county.locator('.el-message-box:visible').waitFor()
  await press(county, '开始答题')
  await county.getByLabel('B. 校准').check()
  await expectText(county, '已答 1 / 2 题，均已保存')
  await county.route('**/answers/*', route => route.abort())
  await county.locator('textarea').fill('先查堰槽。')
  await county.locator('textarea').blur()
  await expectText(county, '1 道题暂存在本机')
  await picture(county, 'training-paper')
  await county.reload()
  await expectText(county, '1 道题暂存在本机')
  await county.unroute('**/answers/*')
  expected(/answers|ERR_FAILED/)
  const sitting = here(county).replace('/paper', '')
  await press(county, '交卷')
  await county.locator('.el-message-box:visible').waitFor()
  await press(county, '交卷')
  await expectText(county, '待阅卷', '先查堰槽。')

  await visit(centre, sitting)
  await doAct(centre, '阅卷', async () => {
    await fill(centre, '第2题得分', '15')
    await picture(centre, 'training-marking')
  }, '提交评分')
  await visit(county, '/own-training')
  await county.locator('main p', { hasText: title }).getByRole('link', { name: /合格证书/ }).click()
  await expectText(county, '曹建国同志', '装备操作（流量计）', '演环培证')
  await picture(county, 'training-certificate')
}

inOrder(walks([['training goes from an order to a certificate', orderToCertificate]]))
