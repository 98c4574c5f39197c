// What a person's hands do on these pages: press, fill, choose, sign, submit; each waits for the page's own answer.
import { mkdirSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { patience, settled, visit } from './house.mjs'

const pictures = fileURLToPath(new URL('./out/', import.meta.url))
mkdirSync(pictures, { recursive: true })

/** A picture of the station, for the eye. */
export const picture = (page, name) => page.screenshot({ path: `${pictures}${name}.png` })

const holders = ['.el-message-box:visible', '.el-drawer.open:visible', '.el-dialog:visible']

/** The part in front: an open dialog, once it has read its start values, or a drawer, else the page. */
const front = async page => {
  await page.locator('.el-dialog .waiting:visible').waitFor({ state: 'detached' })
  for (const holder of holders) {
    const found = page.locator(holder)
    if (await found.count() > 0) return found.last()
  }
  return page.locator('main')
}

/** Finds the button with exactly this word in `holder`. If the action stands under 更多, that is opened, and its entry is returned. */
export async function findAction(holder, word) {
  const button = holder.getByRole('button', { name: word, exact: true })
  const page = holder.page?.() ?? holder
  const menu = holder.locator('.more-acts:visible', { has: page.getByText(word, { exact: true }) })
  await button.or(menu).first().waitFor()
  if (await button.count() > 0 || await menu.count() === 0) return button.first()
  await menu.first().getByRole('button', { name: '更多' }).click()
  return menu.first().getByRole('menuitem').filter({ has: page.getByText(word, { exact: true }) })
}

/** Presses the button with exactly this word, in front, or takes the action from under 更多. */
export async function press(page, word, { within } = {}) {
  await (await findAction(within ?? await front(page), word)).click()
}

/** The field with this label; a label may go on with 必填 and the like. */
const field = async (page, label) => (await front(page)).locator('.form-field:visible', { has: page.locator(`label:text("${label}")`) }).first()

export async function fill(page, label, text) {
  const box = await field(page, label)
  const picker = box.locator('.el-select.name-picker')
  if (await picker.count() === 0) return box.locator('input, textarea').first().fill(text)
  // A name is chosen from its register, or added to it.
  await picker.click()
  await picker.locator('input').fill(text)
  await page.locator('.el-select-dropdown:visible li', { hasText: text }).first().click()
  // A picker of several names stays open.
  await picker.locator('input').blur()
}

/** Fills when nothing stands there yet. */
export async function fillEmpty(page, label, text) {
  const box = (await field(page, label)).locator('input, textarea').first()
  if (!await box.inputValue()) await box.fill(text)
}

/** Takes the option that contains the words, or the first one. */
export async function choose(page, label, words) {
  await (await field(page, label)).locator('.el-select').first().click()
  const options = page.locator('.el-select-dropdown:visible li.el-select-dropdown__item:not(.is-disabled)')
  await options.first().waitFor()
  const option = (words ? options.filter({ hasText: words }) : options).first()
  await option.click()
  await page.waitForTimeout(250)
}

export const tick = async (page, word) => (await front(page)).locator('.el-checkbox:visible', { hasText: word }).first().click()

/** Submits the form in front and waits until it has closed; a refusal is thrown in the page's own words. */
export async function submit(page, verb) {
  const holder = await front(page)
  const form = holder.locator('form.form-page:visible').last()
  await form.getByRole('button', { name: verb, exact: true }).click()
  for (let waited = 0; waited < patience; waited += 200) {
    await page.waitForTimeout(200)
    const fault = page.locator('.faults:visible')
    if (await fault.count() > 0) throw new Error(`${verb}: ${(await fault.first().innerText()).replaceAll('\n', ' ')}`)
    if (await form.count() === 0 || !await form.isVisible().catch(() => false)) return settled(page)
  }
  throw new Error(`${verb}: the form did not close`)
}

/** Sends the answer to an order, and once more if the order has grown meanwhile: it does while the demo's loggers send their history. */
export const submitAnswer = page => submit(page, '提交反馈').catch(async fault => {
  if (!fault.message.includes('刚被他人修改')) throw fault
  await settled(page)
  await submit(page, '提交反馈')
})

/** Refusals shown as a passing word at the top. */
export async function refusal(page) {
  const said = page.locator('.el-message--error')
  if (await said.count() > 0) throw new Error((await said.first().innerText()).replaceAll('\n', ' '))
}

/** Presses one of the next acts of a file and fills its form. */
export async function doAct(page, word, fillIn, verb) {
  const button = await findAction(page.locator('main .acts'), word).catch(async () => {
    const offered = await page.locator('main .acts').locator('button, [role=menuitem]').allTextContents()
    throw new Error(`“${word}” is not offered; offered: ${offered.map(text => text.trim()).join('、') || 'nothing'}`)
  })
  // A page may show what happened a moment before it learns what may be done next. A refused action may then move out of 更多.
  const enabled = page.locator('main .acts').getByRole('button', { name: word, exact: true, disabled: false })
    .or(button.and(page.getByRole('menuitem', { disabled: false }))).first()
  if (!await enabled.waitFor().then(() => true, () => false)) {
    await button.hover({ force: true })
    await page.waitForTimeout(400)
    throw new Error(`“${word}” is refused: ${await page.locator('.el-popper:visible').first().innerText().catch(() => '')}`)
  }
  await enabled.click()
  if (fillIn || verb) await page.locator(holders.join()).first().waitFor()
  else await page.waitForTimeout(500)
  await front(page)
  if (fillIn) await fillIn()
  if (verb) await submit(page, verb)
}

/** Brings back the tabs and filters of a list that has so few rows that it leaves them out. */
export async function showFilters(page) {
  await settled(page)
  const button = page.locator('.list-page .tools').getByRole('button', { name: '筛选', exact: true })
  if (await button.count() > 0) await button.first().click()
}

/** Opens the page of the row with these words, from its list, as a person would: search, row, whole page. */
export async function openRow(page, list, words, search) {
  await visit(page, list)
  if (search) {
    await showFilters(page)
    await page.locator('.filters .search input').fill(search)
    await page.waitForTimeout(900)
    await settled(page)
  }
  const row = page.locator('.el-table__body tr.el-table__row', { hasText: words }).first()
  await row.waitFor()
  await row.locator('td').locator('button, a').first().click()
  await page.waitForTimeout(600)
  const whole = page.getByText('打开整页')
  if (await whole.isVisible().catch(() => false)) await whole.click()
  await settled(page)
}

/** Draws a signature on the pad with the mouse and keeps it. */
export async function signOnPad(page) {
  const pad = page.locator('.signature canvas').first()
  await pad.scrollIntoViewIfNeeded()
  const box = await pad.boundingBox()
  await page.mouse.move(box.x + 40, box.y + 80)
  await page.mouse.down()
  for (let step = 0; step <= 40; step++) await page.mouse.move(box.x + 40 + step * 7, box.y + 80 + 45 * Math.sin(step / 3))
  await page.mouse.up()
  await page.locator('.signature button', { hasText: '确认' }).click()
  await page.locator('.signature').waitFor({ state: 'detached' })
}

/** Sets a date picker to a day of this month, or any day typed. */
export async function setDay(page, label, day) {
  const box = (await field(page, label)).locator('input').first()
  await box.fill(day)
  await box.press('Enter')
  await page.waitForTimeout(200)
}

export const today = () => new Date(Date.now() + 8 * 3_600_000).toISOString().slice(0, 10)
/** A day as the pages show it, without the year: 3月5日. */
export const shownDay = day => `${Number(day.slice(5, 7))}月${Number(day.slice(8))}日`
export const inDays = days => new Date(Date.parse(today()) + days * 86_400_000).toISOString().slice(0, 10)

/** Opens the matter of a row of the inbox at one of its steps, which may be named inside the row. */
export async function openStep(row, step) {
  const named = row.locator('.other-steps a', { hasText: step })
  await (await named.count() > 0 ? named : row.locator('a')).first().click()
}
