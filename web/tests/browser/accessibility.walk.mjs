// The shared components, held to WCAG 2.1 A and AA by axe-core.
import axe from 'axe-core'
import { handsOn } from './field/phone.mjs'
import { press } from './hands.mjs'
import { asPages, base, openWindow, settled, signIn, visit } from './house.mjs'
import { walk } from './stations.mjs'

const PHONE = { width: 390, height: 844 }

/** What axe-core finds on the page as it is now, one line for each rule that is broken. */
async function violations(page, what) {
  await settled(page)
  // A text that is still fading in has less contrast than it will have.
  await page.waitForFunction(() => !document.querySelector('[class*="-enter-active"], [class*="-leave-active"]'))
  if (!await page.evaluate(() => 'axe' in window)) await page.evaluate(axe.source)
  const result = await page.evaluate(() => window.axe.run({ runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'], resultTypes: ['violations'] }))
  if (result.passes.length === 0) return [`${what}: no rule was applied`]
  return result.violations.map(({ id, nodes }) =>
    `${what}: ${id}${nodes.slice(0, 6).map(node => `\n  ${node.target} ${node.html.slice(0, 160)} ${node.failureSummary.split('\n')[1]}`).join('')}`)
}

/** One walk in a window of its own. `run` gets the page and `check(what)`, and may answer further faults. */
const checks = (name, run, options) => walk(`accessible: ${name}`, async () => {
  const { page, context } = await openWindow(options)
  const faults = []
  const further = await run(page, async what => { faults.push(...await violations(page, what)) })
  await context.close()
  return [...faults, ...further ?? []]
})

/** The city starts without any file. Answers the address of the new one. */
async function reportEmergency(page, title) {
  const data = { title, level: 'general', happenedAt: new Date(Date.now() - 600_000).toISOString(), matter: '柴油入河', division: '611002' }
  const answer = await page.request.post(`${base}/api/emergencies`, { headers: asPages, data })
  if (!answer.ok()) throw new Error(await answer.text())
  return `/emergencies/${(await answer.json()).id}`
}

checks('the sign-in, the frame, search and all functions', async (page, check) => {
  await page.goto(`${base}/sign-in`)
  await page.waitForSelector('#account')
  await check('sign-in')
  await signIn(page, 'zhifa1')
  await check('home')
  await page.keyboard.press('Control+k')
  await page.waitForFunction(() => document.activeElement?.closest('.search-line'))
  await check('empty search')
  await page.keyboard.type('jc')
  await page.waitForSelector('.search-hits [aria-selected=true]')
  await check('search')
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: '全部功能', exact: true }).click()
  await page.getByLabel('查找功能').waitFor()
  await check('all functions')
})

checks('a list, and the file that its row opens', async (page, check) => {
  await signIn(page, 'jianguan')
  await visit(page, '/sources')
  await page.waitForSelector('.el-pagination__sizes')
  await check('list')
  await reportEmergency(page, '油罐车侧翻')
  await visit(page, '/emergencies')
  await page.waitForSelector('.el-table__row a')
  await check('short list')
  await page.locator('.el-table__row a').first().press('Enter')
  await page.waitForSelector('.file-page')
  await check('file')
  return await page.evaluate(() => Boolean(document.activeElement.closest('main'))) ? [] : ['the focus left the content when a row was opened']
})

checks('a file of the shared page, a form drawer and an action dialog', async (page, check) => {
  await signIn(page, 'jianguan')
  await visit(page, await reportEmergency(page, '储罐泄漏'))
  await page.waitForSelector('.file-page .progress')
  await check('shared file')
  await visit(page, '/sources')
  await press(page, '新增企业')
  await page.waitForSelector('.el-drawer .form-page')
  await check('drawer')
  await page.goto(`${base}/emergencies`)
  await press(page, '接报或演练')
  await page.waitForSelector('.el-dialog .form-page')
  await check('dialog')
  await page.locator('.el-dialog .form-page button[type=submit]').click()
  await page.waitForSelector('.el-dialog .faulty')
  await check('dialog with errors')
})

checks('the public site', async (page, check) => {
  for (const path of ['/public/', '/public/exceedances', '/public/complaint']) {
    await visit(page, path)
    await check(path)
  }
})

checks('the phone', async (page, check) => {
  const phone = handsOn({ page })
  await page.goto(`${base}/field/`)
  await page.getByLabel('账号').waitFor()
  await check('sign-in of the phone')
  await phone.signIn('zhifa1')
  await phone.choosePin()
  await page.locator('.strip').waitFor()
  await check('tasks on the phone')
}, { size: PHONE })
