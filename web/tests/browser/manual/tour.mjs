// The tour of the demo city, and the way from a page to its place in the manual.
import { expect as expectBriefly } from '@playwright/test'
import { picture, press } from '../hands.mjs'
import { patience, settled, sizes, visit } from '../house.mjs'
import { expectText } from '../stations.mjs'
import { saveTogether } from './pictures.mjs'

const expect = expectBriefly.configure({ timeout: patience })

const firm = '商州平湖矿业'
const stops = [
  ...['complaints', 'tasks', 'inspections', 'cases', 'papers', 'publication'].map(list => [`${list}/`, firm]),
  ['samples/', /超标\s*1\.84\s*倍/],
  // It opens on air or on water, whichever exceeds at this hour.
  ['readings/latest', /洛南嘉禾热电|柞水双河污水处理/],
  ['orders/', '小时均值超标'],
  ['cross-checks', '3车次，共移出'],
]

// A page may add what it has opened to its address at once, so only the path counts.
const arrive = (page, address) => page.waitForURL(url => url.pathname.startsWith(`/${address}`))

async function inNewTab(page, name) {
  const [tab] = await Promise.all([page.context().waitForEvent('page'), page.getByRole('link', { name, exact: true }).click()])
  await tab.setViewportSize(page.viewportSize())
  return tab
}

export async function takeTour(page, size) {
  await page.setViewportSize(size)
  await visit(page, '/')
  const within = page.getByRole('region', { name: '演示导览' })
  await expect(within).toHaveCount(0)
  await press(page, '导览', { within: page })
  const screenshots = []
  for (const [at, [address, text]] of stops.entries()) {
    if (at > 0) await press(page, '下一步', { within })
    await arrive(page, address)
    await settled(page)
    await expectText(page, text)
    if (address === 'tasks/') await expect(within.getByRole('img')).toBeVisible()
    if (address === 'inspections/') await expectText(page, '破碎、筛分工段是否密闭')
    await picture(page, `tour-${size.width}-${at + 1}`)
    screenshots.push(await page.screenshot())
    if (address !== 'publication/') continue
    const published = await inNewTab(page, '在公开网站查看')
    await expectText(published, firm)
    await published.close()
  }
  if (size === sizes.office) await saveTogether(page.context(), screenshots, 'tour.webp')

  await page.reload()
  await expect(within).toContainText(`第 ${stops.length} 步，共 ${stops.length} 步`)
  await press(page, '上一步', { within })
  await arrive(page, 'orders/')
  await press(page, '退出导览', { within })
  await page.reload()
  await settled(page)
  await expect(within).toHaveCount(0)
}

export async function askForHelp(page, size) {
  await page.setViewportSize(size)
  for (const [path, name] of [['/samples', '采样送检'], ['/', '大队长的一天']]) {
    await visit(page, path)
    const manual = await inNewTab(page, '帮助')
    await expect(manual.getByRole('heading', { name })).toBeInViewport()
    await manual.waitForFunction(() => [...document.images].every(image => image.naturalWidth > 0))
    await picture(manual, `manual-${size.width}`)
    await manual.close()
  }
}
