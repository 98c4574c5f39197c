// A live call between a phone and the desk, through the real MediaMTX, with the fake camera and microphone of Chromium.
import { mkdtempSync, readdirSync, readlinkSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { mediaSettings, skipWithoutMediaServer } from './field/mediaServer.mjs'
import { dispatch, openHouse, password } from './field/ownHouse.mjs'
import { openPhone, pictures } from './field/phone.mjs'
import { asPages, sizes } from './house.mjs'
import { until } from './stations.mjs'

const faults = []
let folder, house, media, task, phone, office, desk, broken

skipWithoutMediaServer()
test.describe.configure({ mode: 'serial' })
test.afterEach(() => {
  broken = test.info().status === 'failed'
  if (broken) console.log(`The server's log is kept in ${folder}.`)
  expect(faults.splice(0)).toEqual([])
})
test.afterAll(async () => {
  await Promise.all([phone?.kill(), office?.kill(), house?.kill()])
  if (folder && !broken) rmSync(folder, { recursive: true, maxRetries: 5 })
})

/** Lets the test see the page's connections and devices, and the time from the last click to the first picture. */
const prepare = ({ context }) => context.addInitScript(() => {
  Object.assign(window, { peers: [], devices: [] })
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(options) { super(options); window.peers.push(this) }
  }
  const open = MediaDevices.prototype.getUserMedia
  MediaDevices.prototype.getUserMedia = async function (wanted) {
    // A small picture spares a machine that both encodes and decodes it.
    const stream = await open.call(this, { ...wanted, video: wanted.video && { width: 640, height: 360, frameRate: 10 } })
    window.devices.push(...stream.getTracks())
    return stream
  }
  addEventListener('click', () => { window.clickedAt = performance.now() }, true)
  addEventListener('playing', () => { window.firstPicture ??= (performance.now() - window.clickedAt) / 1000 }, true)
})

const received = (page, figure) => page.evaluate(async (name) => {
  const reports = await Promise.all(window.peers.filter(peer => peer.connectionState === 'connected').map(peer => peer.getStats()))
  return reports.flatMap(report => [...report.values()]).filter(one => one.type === 'inbound-rtp').reduce((sum, one) => sum + (one[name] ?? 0), 0)
}, figure)
const devicesOff = page => until('the devices to go off', () => page.evaluate(() => window.devices.every(track => track.readyState === 'ended')), 60)
const press = name => desk.getByRole('button', { name, exact: true }).first().click()
const picture = name => desk.screenshot({ path: join(pictures, `desk-${name}.png`) })

async function flows() {
  for (const [page, figure, more] of [[desk, 'framesDecoded', 10], [desk, 'totalAudioEnergy', 1e-4], [phone.page, 'totalAudioEnergy', 1e-4]]) {
    const before = await received(page, figure)
    await until(`${figure} at the ${page === desk ? 'desk' : 'phone'}`, async () => await received(page, figure) > before + more, 90)
  }
}

/** The processes that run in this server's folder for MediaMTX. */
const mediaServers = () => readdirSync('/proc').filter((pid) => {
  try { return readlinkSync(`/proc/${pid}/cwd`) === join(folder, 'data/media') && readlinkSync(`/proc/${pid}/exe`).endsWith('mediamtx') } catch { return false }
})

test('call: the server starts MediaMTX, which answers no stranger', async () => {
  folder = mkdtempSync(join(tmpdir(), 'qingjian-call-'))
  media = await mediaSettings()
  house = await openHouse(folder, ['--Demo:Enabled=true', '--Schedule:Enabled=false', ...media.flags])
  const ask = await house.desk('zhidui')
  task = (await dispatch(ask, 1))[0]
  await until('the media server', async () => !(await ask('/api/media')).missing, 60)
  for (const [at, path] of ['v3/paths/list', 'list?path=call-1-field', 'call-1-field/'].entries())
    expect((await fetch(`http://127.0.0.1:${media.control + at}/${path}`)).status).toBe(401)
})

test('call: a refused camera is explained, and rings nobody', async () => {
  // The desk needs the whole browser with its fake microphone too.
  office = await openPhone(join(folder, 'desk'), house.base, { faults, prepare })
  desk = office.page
  await desk.setViewportSize(sizes.office)
  await desk.request.post(`${house.base}/api/session`, { headers: asPages, data: { name: 'zhidui', password } })
  await desk.goto(`${house.base}/tasks/${task.id}`)
  phone = await openPhone(join(folder, 'phone'), house.base, { faults, prepare })
  await phone.signIn('zhifa1')
  await phone.choosePin()
  await phone.stocked()
  await phone.tap(/^现场$/)
  await phone.tap('视频连线')
  await phone.tap('呼叫指挥台')
  await phone.see('未获得摄像头或麦克风的使用权限')
  await phone.picture('call-refused')
  await expect(desk.getByText('请求视频连线')).toHaveCount(0)
})

test('call: the desk is rung, answers, sees and hears the officer, and is heard', async () => {
  await phone.context.grantPermissions(['geolocation', 'microphone', 'camera'])
  await phone.tap('呼叫指挥台')
  await phone.see('正在呼叫')
  await office.see('请求视频连线')
  await expect(desk.getByRole('region', { name: '视频连线' })).toContainText(task.target)
  await picture('call-rings')
  await press('接听')
  await phone.see('已接听')
  await flows()
  console.log(`First picture at the desk ${(await desk.evaluate(() => window.firstPicture)).toFixed(1)} s after answering (goal 3 s).`)
  await Promise.all([picture('call'), phone.picture('call')])
})

test('call: it goes on during the visit, and both sides mark a moment', async () => {
  await press('标记此刻')
  await office.see('正在留存')
  await phone.tap('收起，继续检查')
  await phone.tap(/^任务$/)
  await phone.page.locator(`a[href$="/tasks/${task.id}"]`).first().click()
  await phone.tap('已到达，开始检查')
  await phone.type('现场负责人', '王川')
  await flows()
  await phone.picture('call-in-visit')
  await phone.exactly('标记')
  await phone.see('已标记')
})

test('call: it comes back by itself after the loss of the network and of the media server', async () => {
  // Being offline stops only a page's requests; the end of the media server stops picture and sound.
  await phone.context.setOffline(true)
  expect(mediaServers()).toHaveLength(1)
  process.kill(Number(mediaServers()[0]), 'SIGKILL')
  await phone.see('已中断，正在重连')
  await phone.exactly('标记')
  await phone.see('网络已中断，标记失败')
  await desk.locator('.live-player [role=status]').waitFor()
  await phone.context.setOffline(false)
  await until('the old connection to end', async () => await received(phone.page, 'totalAudioEnergy') === 0 || await received(desk, 'framesDecoded') > 0, 60)
  await flows()
})

test('call: hanging up switches the devices off, and the clip plays on the task', async () => {
  await press('挂断')
  await phone.see('连线已结束')
  await Promise.all([devicesOff(phone.page), devicesOff(desk)])
  const admin = await house.desk('xitong')
  const job = (await admin('/api/jobs?size=200')).items.find(one => one.title === '留存视频连线的片段')
  await until('the clips', async () => {
    // It is refused while it runs.
    await admin(`/api/jobs/${job.key}/run`, {}).catch(() => {})
    return await desk.getByText('正在留存').count() === 0
  }, 90)
  const clip = desk.locator('.call-clips video').first()
  await clip.scrollIntoViewIfNeeded()
  await clip.evaluate(video => video.play())
  await until('picture and sound of the clip', () => clip.evaluate(video => video.webkitDecodedFrameCount > 5 && video.webkitAudioDecodedByteCount > 0), 60)
  await expect(desk.locator('.call-clips')).not.toContainText(/不完整|只录到声音|未录到/)
  await picture('call-clips')
})

test('call: MediaMTX ends with a server that is killed', async () => {
  expect(mediaServers()).toHaveLength(1)
  await house.kill()
  await until('MediaMTX to end', () => mediaServers().length === 0, 60)
})
