// A station down wind of the demo city's incinerator rises: from the tracing to a task with one click.
import { picture, press } from './hands.mjs'
import { asPages, base, openWindow, settled, signIn, visit } from './house.mjs'
import { rawText } from './looks.mjs'
import { walk } from './stations.mjs'

const HOUR = 3_600_000

async function run() {
  const [engineer, { page, context, faults }] = [await openWindow(), await openWindow()]
  await Promise.all([signIn(engineer.page, 'jiankong'), signIn(page, 'zhidui')])
  const post = (path, data) => engineer.page.request.post(`${base}/api/${path}`, { headers: asPages, data })
  const before = hours => new Date((Math.floor(Date.now() / HOUR) - hours) * HOUR).toISOString()
  const site = { code: `T${Date.now() % 1e6}`, name: '园区下风向', kind: 'air', level: 'city', division: '611002', longitude: 110.008, latitude: 34.012 }
  const { id: siteId } = await (await post('sites', site)).json()
  // Longer ago than the house watches by itself.
  const rows = Array.from({ length: 30 }, (_, at) => ({ at: before(60 - at), values: { a21026: at >= 24 && at < 27 ? 90 : 10, a01007: 2, a01008: 320 } }))
  await post(`sites/${siteId}/values`, { rows })
  const { id } = await (await post('tracings', { siteId, factor: 'a21026', from: before(36), until: before(33) })).json()
  await engineer.context.close()

  await visit(page, `/tracings/${id}`)
  await page.getByText('这3个小时均处于上风向').waitFor()
  await press(page, '发起快速响应任务')
  await page.locator('h1').getByText('待派发').waitFor()
  await settled(page)
  await picture(page, 'tracing')
  faults.push(...await rawText(page))
  await context.close()
  return faults
}

walk('a rise is traced up wind, and a click sends officers', run)
