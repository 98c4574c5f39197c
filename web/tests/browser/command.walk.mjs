// An urgent task that nobody was sent for: from the command screen to a free pair, then on the board, and into a joint session.
import { choose, doAct, fill, inDays, picture, press, setDay, submit } from './hands.mjs'
import { asPages, base, openWindow, signIn, visit } from './house.mjs'
import { overlaps, rawText } from './looks.mjs'
import { walk } from './stations.mjs'

async function run() {
  const { page, context, faults } = await openWindow({ size: { width: 1920, height: 1080 } })
  const target = `演示河口${Date.now() % 1e4}号`
  await signIn(page, 'zhidui')
  const post = async (path, data) => (await page.request.post(`${base}/api/${path}`, { headers: asPages, data })).text()
  const { id } = JSON.parse(await post('clues', {
    sourceCode: 'other', foundAt: new Date(Date.now() - 60_000), target, division: '611021', place: '洛河', element: 'water', content: '河水发黑',
    longitude: 110.15, latitude: 34.09,
  }))
  const { taskId } = JSON.parse(await post(`clues/${id}/verify`, { version: 1, opinion: '现场核查' }))
  await post(`tasks/${taskId}/triage`, { version: 1, priority: 'critical', alert: false })

  await page.goto(`${base}/screen`)
  await page.locator('text.name', { hasText: '洛南' }).press('Enter')
  // Behind graver matters it is a ring on the map, else a line of the list.
  await page.locator('circle.other, li button', { hasText: target }).dispatchEvent('click')
  await press(page, '派给以上人员')
  await press(page, '确认派出')
  await page.locator('.drill .coming', { hasText: '已派' }).waitFor()

  // Hung, it goes on when nobody is signed in.
  await press(page, '大屏常驻显示')
  await press(page, '确认常驻显示')
  await page.getByText('常驻显示至').waitFor()
  const wall = await openWindow({ size: { width: 3840, height: 1080 } })
  await wall.context.addCookies((await context.cookies()).filter(cookie => cookie.name === 'qj_screen'))
  await wall.page.goto(`${base}/screen`)
  await wall.page.locator('.counties tbody a').first().waitFor()
  faults.push(...wall.faults, ...await overlaps(wall.page), ...await rawText(wall.page))
  await wall.context.close()

  await page.setViewportSize({ width: 1440, height: 900 })
  await visit(page, '/outings')
  await page.locator('.side section > button', { hasText: target }).click()
  await press(page, '发起会商')
  await page.locator('.el-dialog:visible').waitFor()
  await fill(page, '参加的其他单位', '商州区水利局')
  await submit(page, '开始记录')
  await doAct(page, '记录发言', async () => {
    await fill(page, '发言人', '李某')
    await fill(page, '发言要点', '上游有两个排口。')
  }, '记录发言')
  await doAct(page, '记录议定事项', async () => {
    await fill(page, '议定事项', '排查上游排口')
    await choose(page, '负责人', '谢晓明')
    await setDay(page, '完成期限', inDays(2))
  }, '记录议定事项')
  await doAct(page, '形成记录', undefined, '形成记录')
  await page.locator('.decision', { hasText: '办理中' }).waitFor()
  await picture(page, 'joint-session')
  await context.close()
  return faults
}

walk('the command screen sends a free pair, and a joint session hands out its decision', run)
