// Takes a picture of one page as somebody sees it: npm run picture -- zhifa1 /passes [--phone] [--post='/api/passes {…}' --get=/api/passes …] [file.png]
import { chromium } from '@playwright/test'
import { asPages, base, launchOptions, openWindow, signIn, sizes, useBrowser, visit } from './house.mjs'

const words = process.argv.slice(2).filter(word => !word.startsWith('--'))
const [name, path, file = '../.run/picture.png'] = words
if (!name || !path) throw new Error('Who looks at which page? npm run picture -- zhifa1 /passes')
const browser = useBrowser(await chromium.launch(launchOptions))
const { page, take } = await openWindow({ size: process.argv.includes('--phone') ? { width: 390, height: 844 } : sizes.office })
await signIn(page, name)
for (const [, method, address, data] of process.argv.map(word => /^--(get|post)=(\S+)(?: (.+))?$/s.exec(word)).filter(Boolean)) {
  const answer = await page.request.fetch(base + address, { method, data: data && JSON.parse(data), headers: asPages })
  console.log(`${answer.status()} ${address}: ${await answer.text()}`)
}
await visit(page, path)
await page.screenshot({ path: file, fullPage: true })
console.log(`${base}${path} as ${name}: ${file}`)
for (const fault of take()) console.log(fault)
await browser.close()
