// A well of two departments: registered by hand, a wrong value declared invalid, and the month released once their difference is explained.
import { choose, doAct, fill, picture, press, submit, today } from './hands.mjs'
import { asPages, base, openWindow, signIn, visit } from './house.mjs'
import { overlaps, rawText } from './looks.mjs'
import { walk } from './stations.mjs'

async function run() {
  const { page, context, faults } = await openWindow()
  const send = async (path, data) => page.request.post(`${base}/api/${path}`, { headers: asPages, data })
  const look = async name => { await picture(page, name); faults.push(...await overlaps(page), ...await rawText(page)) }
  const [code, day] = [`G${Date.now() % 1e6}`, `${Number(today().slice(0, 4)) - 1}-06-10`]
  await signIn(page, 'jiankong')
  await visit(page, '/sites')
  await press(page, '登记点位')
  await page.locator('.el-dialog:visible').waitFor()
  await fill(page, '名称', '河滩监测井')
  await fill(page, '点位编码', code)
  await choose(page, '要素', '地下水')
  await choose(page, '所在区县', '商州区')
  await fill(page, '经度', '109.91')
  await fill(page, '纬度', '33.91')
  await look('sites-form')
  await submit(page, '登记')
  await page.getByText('GB/T 14848-2017').waitFor()

  const own = new URL(page.url()).pathname.split('/').pop()
  const beside = { code: `${code}Z`, name: '国家地下水监测井', kind: 'groundwater', level: 'nation', division: '611002', longitude: 109.911, latitude: 33.91 }
  const { id: other } = await (await send('sites', { ...beside, department: '自然资源' })).json()
  for (const [id, values] of [[own, { w01001: 3.2, w21007: 12 }], [other, { w21007: 25 }]])
    await send(`sites/${id}/values`, { period: 'sample', rows: [{ at: `${day}T09:00:00+08:00`, values }] })
  await page.reload()
  await press(page, '接口')
  await press(page, '审核该时段', { within: page.locator('.el-drawer.open') })
  await page.locator('.el-drawer.open').waitFor({ state: 'hidden' })
  await fill(page, '理由', '电极未校准')
  await submit(page, '判为无效')
  await page.getByText('审核无效').first().waitFor()

  await visit(page, `/elements?kind=groundwater&site=${own}`)
  await page.getByRole('row', { name: /河滩监测井.*Ⅲ类.*硝酸盐/ }).waitFor()

  const { id: release } = await (await send('data-releases', { month: day })).json()
  await visit(page, `/data-releases/${release}`)
  await press(page, '说明差异')
  await page.locator('.el-dialog:visible').waitFor()
  await choose(page, '采信部门', '生态环境')
  await fill(page, '差异原因', '两口井取水的含水层不同')
  await submit(page, '保存说明')
  await page.getByText('以此为准').waitFor()
  await page.locator('main .acts button:enabled', { hasText: '报批' }).waitFor()
  await doAct(page, '报批')
  await page.locator('h1', { hasText: '待批准' }).waitFor()
  await look('sites-release')
  await context.close()
  return faults
}

walk('a difference between departments is explained before a release', run)
