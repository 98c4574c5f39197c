// The pages of the menu, in the sizes of an office: 1440x900 and 200 % zoom; in the long campaign 1366x768 too.
import { menuOf, openWindow, settled, signIn, sizes, visit } from './house.mjs'
import { faint, leftovers, nameless, overlaps, rawText } from './looks.mjs'
import { people } from './people.mjs'
import { walk } from './stations.mjs'

const walked = new Set()
const long = Boolean(process.env.QINGJIAN_LONG)

/** Each page once, by the first person who has it; the long campaign walks every page of every person. */
async function pagesOf(name) {
  const { page, context, take } = await openWindow({ size: sizes.office })
  const faults = []
  await signIn(page, name)
  for (const path of await menuOf(page)) {
    if (walked.has(path) && !long) continue
    walked.add(path)
    await visit(page, path)
    const found = [...take(), ...(await Promise.all([leftovers, rawText, overlaps, nameless, faint].map(check => check(page)))).flat()]
    if ((await page.innerText('main')).trim().length < 4) found.push('nothing on the page')
    for (const size of long ? ['small', 'zoomed'] : ['zoomed']) {
      await page.setViewportSize(sizes[size])
      await settled(page)
      found.push(...(await overlaps(page)).map(fault => `${sizes[size].width} wide: ${fault}`))
    }
    await page.setViewportSize(sizes.office)
    faults.push(...found.map(fault => `${path}: ${fault}`))
  }
  await context.close()
  return faults
}

for (const name of people) walk(`the pages of ${name} in the sizes of an office`, () => pagesOf(name))
