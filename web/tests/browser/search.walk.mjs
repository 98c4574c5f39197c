// Each act that the search offers opens its form and saves nothing; a firm's name with a topic leads to that page.
import { acts } from '../../src/frame/search/acts.ts'
import { openWindow, settled, signIn, visit } from './house.mjs'
import { expectText, walk } from './stations.mjs'

const people = ['zhidui', 'zhifa1', 'jianguan', 'jiankong', 'fagui', 'qiye1', 'anquan']

async function search(page, text) {
  await page.keyboard.press('Control+k')
  await page.getByRole('combobox', { name: '搜索内容' }).fill(text)
}

const mayTake = (page, act) => page.evaluate(async ({ path, permission }) => {
  const { $router } = document.querySelector('#app').__vue_app__.config.globalProperties
  const { duties } = await (await fetch('/api/session')).json()
  return [permission, $router.resolve(path).meta.permission].every(needed => !needed || duties.includes(needed))
}, act)

async function everyAct() {
  const [left, found] = [new Set(acts), []]
  for (const name of people) {
    const { page, context, take } = await openWindow()
    await signIn(page, name)
    page.on('request', request => { if (request.method() !== 'GET') found.push(`${name} sends ${request.method()} ${request.url()}`) })
    for (const act of left) {
      if (!await mayTake(page, act)) continue
      left.delete(act)
      await search(page, act.word)
      await page.keyboard.press('Enter')
      await page.waitForURL(url => url.pathname === act.path.split('?')[0])
      if (act.button) {
        const form = page.locator('.el-dialog:visible:not(.search-dialog), .el-drawer:visible')
        await form.waitFor()
        await settled(page)
        await form.locator('.el-dialog__headerbtn, .el-drawer__close-btn').click()
        await form.waitFor({ state: 'hidden' })
      }
      if (act.path === '/password') await visit(page, '/')
    }
    found.push(...take())
    await context.close()
  }
  return [...found, ...[...left].map(act => `nobody is offered ${act.word}`)]
}

async function questions() {
  const { page, context, take } = await openWindow()
  await signIn(page, 'zhifa1')
  await search(page, '同济水泥 许可证')
  await page.keyboard.press('Enter')
  await page.waitForURL(/\/permits\/\w+/)
  await expectText(page, '同济水泥')
  await search(page, '本月检查了多少家')
  await page.keyboard.press('Enter')
  await expectText(page, '执法概况', '现场检查', '罚没金额')
  await context.close()
  return take()
}

walk('each act of the search opens its form and saves nothing', everyAct)
walk('the search answers a question about a firm, and one of amounts', questions)
