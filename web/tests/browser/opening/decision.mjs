// From the proposed filing to the decision, in the county of five. Each person begins on 我的待办, as he does after signing in.
import { doAct, fill, picture, press, tick } from '../hands.mjs'
import { settled, visit } from '../house.mjs'
import { expectText } from '../stations.mjs'

/** The row of 我的待办 that has these words; it may still be on its way. */
export async function rowOf(page, words) {
  await visit(page, '/')
  const row = page.locator('main .work li', { hasText: words }).first()
  await row.waitFor().catch(async () => { throw new Error(`no ${words} among the to-dos: ${await page.innerText('main')}`) })
  return row
}

/** Opens the case from that row. */
export async function openCase(page, words) {
  const link = (await rowOf(page, words)).locator('a[href^="/cases/"]').first()
  // A step that is named inside a row opens its form at once, but the stations open their forms themselves.
  const [path, form] = (await link.getAttribute('href')).split('#')
  await (form ? visit(page, path) : link.click())
  await page.locator('article.case').waitFor()
  await settled(page)
  return page
}

/** The head approves from the row itself. */
export async function approve(page, words, name) {
  const row = await rowOf(page, words)
  await picture(page, name)
  await row.getByRole('button', { name: /^(批准|同意立案)$/ }).click()
  await row.waitFor({ state: 'detached' })
}

/** Only the amount is typed. */
export async function investigate(page, fine) {
  await doAct(await openCase(page, '开始调查'), '开始调查')
  await expectText(page, '轮到您裁量', '集体讨论暂不需要', '告知书须写明听证权', '进行现场检查')
  await picture(page, 'county/20-case')
  await doAct(page, '裁量', async () => {
    await fill(page, '确认罚款数额（元）', String(fine))
    await picture(page, 'county/21-fine')
  }, '确认裁量')
  if (await page.locator('.proofs .missing').count() > 0) {
    await doAct(page, '对应证据', async () => {
      const table = page.locator('.el-drawer.open table')
      await table.locator('tbody tr').first().waitFor()
      for (const [column, head] of (await table.locator('thead th').all()).entries()) {
        if (!await head.evaluate(cell => cell.classList.contains('gap'))) continue
        await table.locator(`tbody td:nth-child(${column + 1}) .el-checkbox`).last().click()
      }
      await picture(page, 'county/22-elements')
    }, '保存')
  }
  await expectText(page, '轮到您提交调查报告')
  await picture(page, 'county/23-report')
  await doAct(page, '提交调查报告', undefined, '提交调查报告')
}

export async function review(page) {
  await openCase(page, '审查')
  await picture(page, 'county/24-review')
  await doAct(page, '审查通过', () => press(page, '已逐项核对，均符合'), '审查通过')
}

export async function notify(page) {
  await doAct(await openCase(page, '事先告知'), '制作事先告知书', undefined, '制作事先告知书')
  const word = await page.locator('main .acts').getByRole('button', { name: /^送达.*告知书$/ }).innerText()
  await doAct(page, word, () => picture(page, 'county/25-serve'), word)
}

/** The party gives up its five days in writing, so that the test need not wait for them. */
export async function waive(page) {
  await doAct(page, '放弃陈述申辩', async () => {
    const form = page.locator('.el-dialog:visible')
    await form.locator('input[type=file]').setInputFiles({ name: '声明.png', mimeType: 'image/png', buffer: await page.screenshot() })
    await form.getByRole('link', { name: '声明.png' }).waitFor()
    await tick(page, '一并放弃听证')
    await tick(page, '声明由当事人')
  }, '放弃陈述申辩')
}

export async function decide(page) {
  await openCase(page, '处罚决定')
  await picture(page, 'county/26-decide')
  await doAct(page, '作出处罚决定', () => press(page, '作出处罚决定'))
  await page.locator('.band').getByText('已作决定').waitFor()
}
