// The pictures of the manual and of the README. They go to out/manual, and with QINGJIAN_PICTURES=1 to docs/images.
import { mkdirSync, writeFileSync } from 'node:fs'
import { inDays, today } from '../hands.mjs'
import { settled, sizes, visit } from '../house.mjs'
import { ask } from '../stations.mjs'

const folder = new URL(process.env.QINGJIAN_PICTURES ? '../../../../docs/images/' : '../out/manual/', import.meta.url)

/** `file` ends in .png or .webp. Playwright itself writes no WebP, which keeps the pictures that ship in the console small. */
export async function takePicture(page, file) {
  await page.mouse.move(0, 0)
  await settled(page)
  await page.waitForFunction(() => !document.querySelector('[aria-label=正在读取]') && !document.body.innerText.includes('正在查询'))
  // Charts and maps do not say when they are drawn.
  await page.waitForTimeout(3_000)
  await save(page, file)
}

/** Puts screenshots of the office size into one picture, two in a row. */
export async function saveTogether(context, screenshots, file) {
  const page = await context.newPage()
  await page.setViewportSize({ width: 1928, height: 608 * Math.ceil(screenshots.length / 2) - 8 })
  const images = screenshots.map(png => `<img width="960" src="data:image/png;base64,${png.toString('base64')}">`)
  await page.setContent(`<body style="margin: 0; display: flex; flex-wrap: wrap; gap: 8px; background: #555">${images.join('')}`)
  await save(page, file)
  await page.close()
}

async function save(page, file) {
  const browser = await page.context().newCDPSession(page)
  const { data } = await browser.send('Page.captureScreenshot', { format: file.split('.').pop(), quality: 75 })
  await browser.detach()
  mkdirSync(folder, { recursive: true })
  writeFileSync(new URL(file, folder), data, 'base64')
}

export async function pictureReadme(page) {
  const first = async (list, name) => (await ask(page, `/api/${list}?q=${name}`)).items[0]
  const verdict = await first('verdicts', '山阳同济水泥')
  const pages = [
    ['home', '/', '局内办理'],
    ['readings', `/readings?outlets=${verdict.outletId}`, '整段时间'],
    ['orders', '/orders', '有限公司'],
    ['case', `/cases/${(await first('cases', '洛南青岭食品')).id}`, '下一步'],
    ['map', '/map', '画区域'],
    ['evaluation', `/evaluation?from=${inDays(-364)}&to=${today()}`, '立案'],
    ['public', `/public/sources/${verdict.enterpriseId}`, '监管记录'],
    ['command-screen', '/screen', '督办', { width: 1920, height: 1080 }],
  ]
  for (const [name, path, word, size = sizes.office] of pages) {
    await page.setViewportSize(size)
    await visit(page, path)
    await page.getByText(word).filter({ visible: true }).first().waitFor()
    await takePicture(page, `${name}.png`)
  }
}
