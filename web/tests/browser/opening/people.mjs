// People of a new installation at their first sign-in, with what stands on their slips and an authenticator of their own.
import { createHmac } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fill, picture, press } from '../hands.mjs'
import { settled } from '../house.mjs'
import { until } from '../stations.mjs'

export const ownPassword = 'Helan-Shan-7319'

/** The six digits of RFC 6238 for a key in base 32. */
function codeOf(secret) {
  const bits = [...secret.replace(/\s/g, '')].map(sign => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(sign).toString(2).padStart(5, '0')).join('')
  const step = Buffer.alloc(8)
  step.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000)))
  const digest = createHmac('sha1', Buffer.from(bits.match(/.{8}/g).map(byte => Number.parseInt(byte, 2)))).update(step).digest()
  return String((digest.readUInt32BE(digest.at(-1) & 15) & 0x7fffffff) % 1_000_000).padStart(6, '0')
}

/** Signs in on the page in front, and does what the policy then asks: a password of his own, a second factor. */
export async function signInFirst(page, { account, password }) {
  await page.fill('#account', account)
  await page.fill('#password', password)
  await page.click('button[type=submit]')
  await meetPolicy(page)
}

/** Makes the first administrator by the one-time link; he is signed in then. */
export async function setUp(page, link, { name, account, smallOffice = false, noLoggers = false }) {
  await page.goto(link)
  await page.getByText(smallOffice ? '人少，由我兼任' : '三员分立，各有专人').click()
  if (noLoggers) await page.getByText('本局不接收自动监测数据').click()
  await fill(page, '姓名', name)
  await fill(page, '账号', account)
  await fill(page, '密码', ownPassword)
  await fill(page, '再次输入密码', ownPassword)
  await picture(page, 'opening/00-setup')
  await press(page, '创建')
  await meetPolicy(page)
}

async function meetPolicy(page) {
  for (;;) {
    const next = page.locator('header.top, main.password form, main.factor form').first()
    await next.waitFor()
    if (await page.locator('main.password').count() > 0) {
      await fill(page, '新密码', ownPassword)
      await press(page, '修改')
      await page.locator('main.password').waitFor({ state: 'detached' })
    }
    else if (await page.locator('main.factor').count() > 0) {
      await fill(page, '动态码', codeOf(await page.innerText('main.factor code')))
      await press(page, '启用')
      await press(page, '我已保存')
      await page.locator('main.factor').waitFor({ state: 'detached' })
    }
    else return settled(page)
  }
}

/** Gives the password whenever a page asks for it again before a weighty act. */
export const answerQuestions = page => page.addLocatorHandler(page.locator('.el-message-box', { hasText: '再次验证身份' }), async box => {
  await box.locator('input').fill(ownPassword)
  await box.getByRole('button', { name: '验证' }).click()
})

/** Name, account and first password of each slip in front; then they are printed and put away. */
export async function takeSlips(page) {
  const slips = page.locator('.slips li')
  await slips.first().waitFor()
  const read = await slips.evaluateAll(all => all.map(slip => [
    slip.querySelector('b').textContent,
    { account: slip.querySelector('[data-slip=account]').textContent, password: slip.querySelector('[data-slip=password]').textContent },
  ]))
  await press(page, '打印密码条')
  await press(page, '完成')
  return read
}

/** Headings in the office's own words are shown first with what they are taken for. */
export async function confirmColumns(page, then) {
  const asked = page.getByRole('button', { name: '按此读取并检查' })
  await asked.or(then).first().waitFor()
  if (!await then.isVisible()) await asked.click()
  await then.waitFor()
}

/** The one-time link that an empty installation has written into the log in its folder. */
export const setupLink = folder => until('the one-time link', () => /\/setup\?code=[\w-]+/.exec(readFileSync(join(folder, 'server.log'), 'utf8'))?.[0], 60)

/** Turns to another of one's posts, unless it is the present one. */
export async function inPost(page, post) {
  if ((await page.innerText('header.top .who')).includes(post)) return page
  await page.click('header.top .who')
  await page.getByRole('menuitem', { name: post }).click()
  await page.locator('.el-message-box').getByRole('button', { name: '切换岗位' }).click()
  // The heading changes before the console has gone to the new post's workbench; this message comes after that.
  await page.locator('.el-message', { hasText: '已切换到' }).filter({ hasText: post }).waitFor()
  await settled(page)
  return page
}
