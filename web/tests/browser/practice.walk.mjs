// A centre makes a scene by clicking on a photo; an officer finds its fault, answers, and learns the solution only at the end.
import { doAct, fill, picture, press, submit } from './hands.mjs'
import { openWindow, settled, signIn, visit } from './house.mjs'
import { overlaps, rawText } from './looks.mjs'
import { walk } from './stations.mjs'

async function clickAt(page, x, y) {
  const image = page.locator('.spot-picture img')
  await image.evaluate(one => one.decode())
  const { width, height } = await image.boundingBox()
  await image.click({ position: { x: x * width, y: y * height } })
}

async function run() {
  const title = `砖厂${Date.now() % 1e6}`
  const { page, context, faults } = await openWindow()
  await signIn(page, 'zhidui')
  await visit(page, '/scenes')
  const buffer = await page.locator('article img').first().screenshot()
  await press(page, '用照片制作场景')
  await page.locator('.el-dialog:visible').waitFor()
  await fill(page, '名称', title)
  await fill(page, '情景', '夜间有人举报')
  await page.locator('.el-dialog:visible input[type=file]').setInputFiles({ name: '全景.png', mimeType: 'image/png', buffer })
  await submit(page, '用照片制作场景')
  await clickAt(page, 0.7, 0.6)
  await page.locator('.el-dialog:visible .el-radio-button', { hasText: '隐藏问题' }).click()
  await fill(page, '名称', '旁路烟道')
  await fill(page, '提问', '先做什么？')
  for (const [at, option] of ['先罚款', '先取证', '先离开'].entries()) await page.getByLabel(`选项${at + 1}`).fill(option)
  await page.locator('.el-dialog:visible .el-radio').nth(1).click()
  await fill(page, '解析', '先固定现状')
  await picture(page, 'practice-spot')
  await submit(page, '保存')
  await picture(page, 'practice-draft')
  await doAct(page, '发布')
  await page.getByText('已发布；如需修改').waitFor()
  await context.close()

  const officer = await openWindow()
  await signIn(officer.page, 'zhifa1')
  await visit(officer.page, '/scenes')
  await press(officer.page, '开始', { within: officer.page.getByRole('article', { name: title }) })
  await clickAt(officer.page, 0.2, 0.2)
  await officer.page.getByText('4 次').waitFor()
  await clickAt(officer.page, 0.71, 0.61)
  await press(officer.page, '先取证')
  await officer.page.getByText('已选').waitFor()
  if (await officer.page.getByText('先固定现状').count()) faults.push('the explanation is shown before the end')
  await press(officer.page, '结束实训')
  await officer.page.getByText('先固定现状').waitFor()
  await officer.page.locator('.score', { hasText: '100' }).waitFor()
  await settled(officer.page)
  faults.push(...officer.faults, ...await overlaps(officer.page), ...await rawText(officer.page))
  await officer.context.close()
  return faults
}

walk('a scene made from a photo is played to its score', run)
