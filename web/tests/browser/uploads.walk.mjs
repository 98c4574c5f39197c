// A slow line: an enterprise answers an order while its photo is still on the way. Nothing may get lost, and the page says what it waits for.
import { choose, fill, picture, submitAnswer } from './hands.mjs'
import { openWindow, settled, signIn, visit } from './house.mjs'
import { ask, expectText, until, walk } from './stations.mjs'

const photo = { name: '在线监测站房.jpg', mimeType: 'image/jpeg', buffer: Buffer.concat([Buffer.from([0xff, 0xd8, 0xff, 0xe0]), Buffer.alloc(1_500_000, 7)]) }
const slow = { offline: false, latency: 20, downloadThroughput: -1, uploadThroughput: 250_000 }

async function run() {
  const { page, context, take } = await openWindow()
  const faults = []
  await signIn(page, 'qiye3')
  const order = await until('an order of the enterprise', async () => (await ask(page, '/api/orders?state=issued')).items[0])
  await visit(page, `/orders/${order.id}/answer`)
  await choose(page, '原因')
  await fill(page, '情况说明', '停电')
  await fill(page, '措施', '已恢复供电，校准后投运。')

  const line = await context.newCDPSession(page)
  await line.send('Network.emulateNetworkConditions', slow)
  await page.locator('.file-upload input[type=file]').setInputFiles(photo)
  const send = page.getByRole('button', { name: '提交反馈', exact: true })
  await page.getByText('1 个文件正在上传').waitFor({ timeout: 5_000 })
  if (await send.isEnabled()) faults.push('提交反馈 can be pressed while the photo is on its way')
  await send.scrollIntoViewIfNeeded()
  await picture(page, 'upload-under-way')

  // Closing the page's tab asks; staying loses nothing.
  await page.locator('.page-tabs .tab.front button').click()
  await page.locator('.el-message-box').getByText('1 个文件正在上传').waitFor({ timeout: 5_000 })
  await picture(page, 'upload-closing')
  await page.locator('.el-message-box').getByRole('button', { name: '取消' }).click()

  await page.locator('.file-upload a', { hasText: photo.name }).waitFor()
  await submitAnswer(page)
  await page.waitForURL(address => address.pathname === `/orders/${order.id}`)
  await settled(page)
  await expectText(page, photo.name)
  await picture(page, 'upload-arrived')
  await context.close()
  return [...faults, ...take()]
}

walk('a form waits for the file that is on its way', run)
