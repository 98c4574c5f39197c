// A phone: a browser with a profile on disk that can be killed, and what an officer's thumb does on it.
import { createHash, randomBytes } from 'node:crypto'
import { appendFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { chromium } from '@playwright/test'
import { password, root } from './ownHouse.mjs'

export const pin = 'qing-jian-8'
export const pictures = new URL('../out/', import.meta.url).pathname
mkdirSync(pictures, { recursive: true })

const processesOf = profile => readdirSync('/proc').filter(pid => {
  try { return readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes(`--user-data-dir=${profile}`) } catch { return false }
})

export async function openPhone(profile, base, { place = { longitude: 109.94, latitude: 33.87 }, faults = [], prepare } = {}) {
  const phone = {
    async start(path = '/field/') {
      phone.context = await chromium.launchPersistentContext(profile, {
        executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium', viewport: { width: 390, height: 844 }, locale: 'zh-CN', timezoneId: 'America/New_York',
        args: ['--disable-gpu', '--use-fake-device-for-media-stream'], geolocation: { ...place, accuracy: 9 }, permissions: ['geolocation', 'microphone'],
      })
      const page = phone.page = phone.context.pages()[0]
      page.setDefaultTimeout(Number(process.env.QINGJIAN_PATIENCE ?? 90_000))
      page.on('pageerror', fault => faults.push(`exception: ${fault.message}`))
      page.on('console', said => { if (said.type() === 'error'
        && !said.text().startsWith('Failed to load')) faults.push(`console: ${said.text().slice(0, 300)}`) })
      await prepare?.(phone)
      await page.goto(base + path)
    },
    /** As the system ends a browser: without a word. */
    async kill() {
      for (const pid of processesOf(profile)) try { process.kill(Number(pid), 'SIGKILL') } catch { /* it went with the one before */ }
      await phone.context.close().catch(() => {})
    },
  }
  await handsOn(phone).start()
  return phone
}

/** Gives something with a `page` of the field app what an officer's thumb does there. */
export function handsOn(phone) {
  return Object.assign(phone, {
    tap: word => phone.page.locator('button:visible, a:visible').filter({ hasText: word }).first().click(),
    exactly: word => phone.page.getByRole('button', { name: word, exact: true }).first().click(),
    see: text => phone.page.getByText(text).first().waitFor(),
    async type(label, text) {
      const box = phone.page.getByLabel(label).first()
      await box.fill(text)
      await box.blur()
    },
    picture: name => phone.page.screenshot({ path: join(pictures, `phone-${name}.png`) }),
    async signIn(name) {
      await phone.page.getByLabel('账号').fill(name)
      await phone.page.getByLabel('密码', { exact: true }).fill(password)
      await phone.exactly('登录')
    },
    async choosePin() {
      await phone.page.getByLabel('解锁密码').fill(pin)
      await phone.page.getByLabel('再次输入').fill(pin)
      await phone.tap('完成设置')
    },
    async unlock() {
      await phone.page.getByLabel('解锁密码').fill(pin)
      await phone.exactly('解锁')
      await phone.page.locator('.strip').waitFor()
    },
    /** Waits until tasks and the app's own files are on the phone. */
    async stocked() {
      await phone.see('资料已存入手机')
      await phone.page.evaluate(() => navigator.serviceWorker.ready.then(() => true))
    },
    give: (word, files) => phone.page.locator('label').filter({ hasText: word }).locator('input:enabled').first().setInputFiles(files),
    /** Reads the code on another phone's screen. */
    async scan(other) {
      await phone.give('从照片识别', { name: 'code.png', mimeType: 'image/png', buffer: await other.page.locator('main svg[role=img]').screenshot() })
    },
    async sign() {
      const { x, y } = await phone.page.getByRole('img', { name: '签名区' }).boundingBox()
      for (const stroke of [[60, 70, 170, 62], [70, 130, 160, 124], [115, 66, 112, 200], [45, 205, 185, 196], [230, 70, 215, 200], [300, 55, 302, 225]]) {
        await phone.page.mouse.move(x + stroke[0], y + stroke[1])
        await phone.page.mouse.down()
        await phone.page.mouse.move(x + stroke[2], y + stroke[3], { steps: 1 })
        await phone.page.mouse.up()
      }
      await phone.picture('sign')
      await phone.tap('签名完成')
    },
  })
}

/** Photos and films that open and that no other equals; `hashes` has the SHA-256 of each by its name. */
export async function camera(folder, page) {
  const scene = Buffer.from(await page.evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 1024, height: 768 })
    const pen = canvas.getContext('2d')
    for (const [colour, ...box] of [['#c5d8e3', 0, 0, 1024, 768], ['#a39f8f', 0, 600, 1024, 168], ['#8d9694', 120, 380, 420, 220],
      ['#e8e6e0', 640, 120, 70, 480],
      ['#b5402e', 640, 160, 70, 40], ['#b5402e', 640, 250, 70, 40], ['#6f7a78', 540, 470, 100, 30]]) Object.assign(pen, { fillStyle: colour }).fillRect(...box)
    return canvas.toDataURL('image/jpeg').split(',')[1]
  }), 'base64')
  const hashes = new Map()
  function made(ending, head, more) {
    const name = `${String(hashes.size + 1).padStart(4, '0')}.${ending}`
    const [path, hash] = [join(folder, name), createHash('sha256').update(head)]
    writeFileSync(path, head)
    for (let left = more; left > 0; left -= 1 << 24) {
      const bytes = randomBytes(Math.min(left, 1 << 24))
      appendFileSync(path, bytes)
      hash.update(bytes)
    }
    hashes.set(name, hash.digest('hex'))
    return path
  }
  return {
    hashes,
    photo: (bytes = 30_000) => made('jpg', scene, bytes),
    // A short film, filled up by a box that players pass over.
    film(bytes) {
      const free = Buffer.from('....free')
      free.writeUInt32BE(bytes + 8)
      return made('mp4', Buffer.concat([readFileSync(join(root, 'tests/Qingjian.Tests/Platform/Files/testdata/h264.mp4')), free]), bytes)
    },
  }
}
