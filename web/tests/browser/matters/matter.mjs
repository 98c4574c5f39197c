// A line of stations with its hand-overs: the next person finds the matter as the product shows it to him, opens it, and a picture is taken.
import { openRow, picture } from '../hands.mjs'
import { go, openWindow, settled, visit } from '../house.mjs'
import { ask, expectText, openLine, until } from '../stations.mjs'

/** Opens the row of a box that leads to `path` and names `step`. Other walks fill the same inbox, and the row may still be on its way. */
async function openFromInbox(page, path, step, box) {
  const row = page.locator('.work .row', { has: page.locator(`a[href="${path}"]`), hasText: step })
  let items = []
  await go(page, `/?box=${box}&q=`)
  await until(`“${step}” in the inbox`, async () => {
    ({ items } = await ask(page, `/api/inbox?box=${box}&size=200`))
    const isThere = items.some(item => [item, ...item.others].some(one => one.path === path && one.step?.includes(step)))
    if (!isThere) return false
    // On a busy machine a click can open the row and still run out of time.
    if (new URL(page.url()).pathname === path) return true
    return row.locator(`a[href="${path}"]`).first().click({ timeout: 5_000 }).then(() => true, () => false)
  }, 60).catch(fault => {
    throw new Error(`${fault.message}; of ${path} lies there: ${items.filter(item => item.path === path).map(item => item.step).join('、') || 'nothing'}`)
  })
  await page.locator('.work').waitFor({ state: 'detached' })
}

/** @param name Its pictures lie in the folder of this name in `out`. */
export function openMatter(name, furnish) {
  const line = openLine(furnish)
  let taken = 0

  async function show(page, label, says) {
    await expectText(page, ...says)
    await settled(page)
    await picture(page, `${name}/${String(++taken).padStart(2, '0')}-${label}`)
    return page
  }

  return {
    ...line,

    /** `says` is what the opened page must show; each of these answers the person's window. */
    async fromInbox(person, path, step, { box = 'todo', says = [] } = {}) {
      const page = await line.desk(person)
      await openFromInbox(page, path, step, box)
      return show(page, `${person}-${step}`, says)
    },

    async fromList(person, list, words, { search = words, says = [] } = {}) {
      const page = await line.desk(person)
      await openRow(page, list, words, search)
      return show(page, `${person}-${list.slice(1)}`, says)
    },

    /** Opens a paper of the thing in front by its title. */
    async paper(page, title, says) {
      await page.locator('main .papers').getByRole('link', { name: title }).last().click()
      await page.waitForURL(/\/papers\//)
      return show(page, title, says)
    },

    /** Somebody without an account, on a telephone: `use` ends on the page that he came for. Answers what that page did wrong. */
    async citizen(path, use) {
      const { page, context, take } = await openWindow({ size: { width: 390, height: 844 } })
      try {
        await visit(page, path)
        await use(page)
        await show(page, 'citizen', [])
        return take()
      }
      finally {
        await context.close()
      }
    },

    walks: stations => line.walks(stations, (station, number) => `${name} ${number}: ${station}`),
  }
}

export const here = page => new URL(page.url()).pathname

/** A sum of yuan as pages and papers write it. */
export const yuan = sum => new RegExp(`(?<![\\d,.])${sum.toLocaleString('en').replaceAll(',', ',?')}(\\.00)?(?![\\d,.])`)
