// Opens pages of the running house and keeps watch over what no page may do.
import { existsSync, readFileSync } from 'node:fs'

export const base = process.env.QINGJIAN_URL
if (!base) throw new Error('QINGJIAN_URL names the house whose pages are walked, e.g. http://127.0.0.1:8080')
export const password = process.env.QINGJIAN_DEMO_PASSWORD ?? 'Qingjian-Demo-2026'
export const sizes = { office: { width: 1440, height: 900 }, small: { width: 1366, height: 768 }, zoomed: { width: 683, height: 384 } }

/** The headers of a call that goes past the pages: it is bound by the same rules as theirs. */
export const asPages = { 'X-Requested-With': 'qingjian' }

/** How long a page may take, ms: a machine that runs other tests beside is many times slower than a desk. */
export const patience = 60_000

// The same engine without tabs and address bar takes a third less of the processor. The phones, which record sound, keep the whole browser.
const executablePath = process.env.CHROMIUM ?? ['/usr/bin/chromium-headless-shell'].find(existsSync) ?? '/usr/bin/chromium'
export const launchOptions = { executablePath, args: ['--no-sandbox', '--disable-gpu'] }
let browser

/** Windows are opened in this browser from now on. */
export const useBrowser = launched => browser = launched

const ordinary = [
  /^401 \/api\/session$/,
  // An order may grow while its answer is written; the form says so, and is sent again.
  /^409 \/api\/orders\/\w+\/answer$/,
  // An act may overtake its own preview. What refuses a preview for good refuses the act too.
  /^(409|422) \/api\/previews\/.+$/,
]

const origins = new WeakMap()

/** A fresh window on the house at `origin`. `faults` gathers console errors, refused or failed requests, exceptions and calls to outside addresses. */
export async function openWindow({ size = sizes.office, zoom = 1, origin = base } = {}) {
  // Without a graphics card each frame of a movement is painted by the processor.
  const context = await browser.newContext({
    viewport: size, deviceScaleFactor: zoom, locale: 'zh-CN', timezoneId: 'America/New_York', reducedMotion: 'reduce',
  })
  const page = await context.newPage()
  page.setDefaultTimeout(patience)
  origins.set(page, origin)
  const faults = []
  page.on('console', message => {
    // The browser itself reports each refused answer; those are judged below, by their status.
    if (message.type() === 'error' && !message.text().startsWith('Failed to load resource')) faults.push(`console: ${message.text().slice(0, 300)}`)
  })
  page.on('pageerror', fault => faults.push(`exception: ${fault.message}`))
  page.on('request', request => {
    if (!/^(data|blob):/.test(request.url()) && new URL(request.url()).origin !== new URL(origin).origin) faults.push(`outside address: ${request.url()}`)
  })
  page.on('requestfailed', request => {
    if (request.failure()?.errorText !== 'net::ERR_ABORTED') faults.push(`no answer: ${request.url()} ${request.failure()?.errorText}`)
  })
  page.on('response', answer => {
    const known = ordinary.some(one => one.test(`${answer.status()} ${new URL(answer.url()).pathname}`))
    if (answer.status() >= 400 && !known) faults.push(`${answer.status()} ${answer.request().method()} ${new URL(answer.url()).pathname}`)
  })
  return { page, context, faults, take: () => faults.splice(0) }
}

const keys = new Map()

/** Signs a person in by the form once; later windows of the same person share that session, as tabs do. */
export async function signIn(page, name) {
  keys.set(name, keys.get(name) ?? byForm(page, name))
  await page.context().addCookies(await keys.get(name))
  // On a slow machine the session may have lain idle until it ended.
  if ((await page.request.get(`${base}/api/session`)).status() === 401) await keys.set(name, byForm(page, name)).get(name)
  if (new URL(page.url()).origin !== new URL(base).origin) await page.goto(base)
  await page.waitForSelector('header.top')
}

async function byForm(page, name) {
  await page.goto(`${base}/sign-in`)
  await page.fill('#account', name)
  await page.fill('#password', password)
  await page.click('button[type=submit]')
  await page.waitForSelector('header.top')
  return page.context().cookies()
}

/**
 * Opens a page afresh and waits until nothing is loading. Within the console it goes as the menu does, with all tabs closed:
 * a new document for each page takes twice the time, and is left to the long campaign.
 */
export async function visit(page, path) {
  await go(page, path)
  await settled(page)
}

/** The same without the wait, for whoever knows what he waits for. */
export async function go(page, path) {
  const within = !process.env.QINGJIAN_LONG && !path.startsWith('/public') && await page.evaluate(async address => {
    if (!document.querySelector('header.top') || location.pathname === address.split('?')[0]) return false
    const { $router, $pinia } = document.querySelector('#app').__vue_app__.config.globalProperties
    $pinia.state.value.tabs.tabs = []
    await $router.push(address)
    return true
  }, path)
  if (!within) await page.goto((origins.get(page) ?? base) + path)
}

/** The live stream never ends, so quiet means: no skeleton, no spinner, and no picture changing for a moment. */
export async function settled(page) {
  await page
    .waitForFunction(
      () => !document.querySelector('.el-skeleton, .el-loading-mask:not([style*="display: none"])') && document.querySelector('main'),
      undefined,
      { timeout: patience, polling: 100 },
    )
    .catch(() => {})
  await page.waitForTimeout(400)
}

const listed = [...readFileSync(new URL('../../src/frame/catalogue.ts', import.meta.url), 'utf8').matchAll(/(?<=[' ])\/[\w/-]*(?=[' ])/g)]
  .map(found => found[0])

/** Addresses of all pages of 全部功能 that the person signed in may open. */
export const menuOf = page => page.evaluate(async paths => {
  const app = document.querySelector('#app').__vue_app__
  const router = app.config.globalProperties.$router
  const session = await (await fetch('/api/session')).json()
  const duties = new Set(session.duties)
  return router.getRoutes().filter(route => paths.includes(route.path) && (!route.meta.permission || duties.has(route.meta.permission))).map(route =>
    route.path)
}, listed)
