// An analyst picks a table, reads its schema and takes it; each example of the interfaces is answered.
import { picture, press } from './hands.mjs'
import { base, openWindow, settled, signIn, visit } from './house.mjs'
import { overlaps, rawText } from './looks.mjs'
import { walk } from './stations.mjs'

async function run() {
  const { page, context, faults } = await openWindow()
  await signIn(page, 'jianguan')
  await visit(page, '/open-data')
  await page.getByRole('navigation', { name: '数据目录' }).getByRole('link', { name: '电子督办', exact: true }).click()
  await page.getByRole('cell', { name: '督办单数', exact: true }).waitFor()
  const saved = page.waitForEvent('download')
  await press(page, '导出数据包')
  const name = (await saved).suggestedFilename()
  if (!/^电子督办-.*\.zip$/.test(name)) faults.push(`the package is called ${name}`)
  await picture(page, 'open-data')

  await page.getByRole('tab', { name: '程序调用接口' }).click()
  await page.getByRole('heading', { name: '排放口数值的变更' }).waitFor()
  for (const link of await page.getByRole('link', { name: '在浏览器中试用' }).all())
    await page.request.get(base + await link.getAttribute('href'), { failOnStatusCode: true })
  await settled(page)
  faults.push(...await rawText(page), ...await overlaps(page))
  await picture(page, 'open-data-interfaces')
  await context.close()
  return faults
}

walk('a table of the catalogue is taken as a data package', run)
