// An outlet's camera from its account to a clip, through the real MediaMTX. The camera is ffmpeg behind a second MediaMTX that demands Digest.
import { spawn, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { mediaSettings, skipWithoutMediaServer } from './field/mediaServer.mjs'
import { openHouse, password } from './field/ownHouse.mjs'
import { openPhone, pictures } from './field/phone.mjs'
import { asPages, sizes } from './house.mjs'
import { until } from './stations.mjs'

const [faults, programs] = [[], []]
let folder, house, office, page, engineer, admin, enterprise, outlet

skipWithoutMediaServer()
test.skip(Boolean(spawnSync('ffmpeg', ['-version']).error), 'ffmpeg is not installed, so no camera was played (docs/operate/cameras.md).')
test.describe.configure({ mode: 'serial' })
test.afterEach(() => expect(faults.splice(0)).toEqual([]))
test.afterAll(async () => {
  for (const program of programs) program.kill('SIGKILL')
  await Promise.all([office?.kill(), house?.kill()])
  if (folder) rmSync(folder, { recursive: true, maxRetries: 5 })
})

const start = (program, words) => programs.push(spawn(program, words.split(' '), { cwd: folder, stdio: 'ignore' }))
const press = name => page.getByRole('button', { name, exact: true }).last().click()
const picture = name => page.screenshot({ path: join(pictures, `cameras-${name}.png`), animations: 'disabled' })
const plays = label => until(label, () => page.getByLabel(label).evaluate(video => video.videoWidth === 320 && video.currentTime > 1), 90)
// A job that is still running refuses.
const run = job => admin(`/api/jobs/${job}/run`, {}).catch(() => {})

async function open(name) {
  await page.goto(`${house.base}/cameras`)
  await page.getByText(name, { exact: true }).click()
}

test('cameras: one that wants an account plays once it has it', async () => {
  folder = mkdtempSync(join(tmpdir(), 'qingjian-cameras-'))
  const address = `127.0.0.1:${(await mediaSettings()).control}`
  writeFileSync(join(folder, 'cameras.yml'), JSON.stringify({
    rtspAddress: address, rtspTransports: ['tcp'], rtspAuthMethods: ['digest'], rtmp: false, hls: false, webrtc: false, srt: false, paths: { all_others: {} },
    authInternalUsers: [{ user: 'admin', pass: 'p@ss#1', permissions: [{ action: 'read' }, { action: 'publish' }] }],
  }))
  start('mediamtx', 'cameras.yml')
  house = await openHouse(folder, [
    '--Demo:Enabled=true', '--Schedule:Enabled=false', '--Cameras:Networks=127.0.0.1', '--Cameras:AnswerSeconds=30', ...(await mediaSettings()).flags,
  ])
  engineer = await house.desk('jiankong')
  admin = await house.desk('xitong')
  enterprise = await house.desk('qiye3')
  const firm = (await enterprise('/api/sources')).items[0].id
  outlet = (await engineer(`/api/sources/${firm}`)).outlets.find(each => each.code === 'DA001').id
  for (const [name, codec, size] of [['总排口球机', 'libx264', '320x180'], ['新装枪机', 'libx265', '96x64']]) {
    start('ffmpeg', `-re -f lavfi -i testsrc=s=${size}:r=4 -re -f lavfi -i sine=r=8000 -t 1200 -g 4 -pix_fmt yuv420p -c:v ${codec} -preset ultrafast`
      + ` -tune zerolatency -c:a pcm_alaw -f rtsp -rtsp_transport tcp rtsp://admin:p%40ss%231@${address}/${codec}`)
    const { id } = await engineer(`/api/sources/${firm}/entries`, { kind: 'camera', answers: { name, outlet: 'DA001', address: `rtsp://${address}/${codec}` } })
    await engineer(`/api/cameras/${id}/check`, {})
  }
  await until('the media server', async () => !(await engineer('/api/media')).missing, 60)
  office = await openPhone(join(folder, 'desk'), house.base, { faults })
  page = office.page
  await page.setViewportSize(sizes.office)
  await page.request.post(`${house.base}/api/session`, { headers: asPages, data: { name: 'jiankong', password } })
  await page.goto(`${house.base}/cameras`)
  for (const name of ['总排口球机', '新装枪机'])
    await page.getByRole('row', { name }).filter({ hasText: '需要账号' }).locator('td').first().locator('label, input').first().click()
  await picture('list')
  await press('设置账号')
  await page.getByLabel('账号', { exact: true }).fill('admin')
  await page.getByLabel('密码', { exact: true }).fill('wrong')
  await press('保存')
  await office.see('账号或密码不正确')
  await picture('account')
  await page.getByLabel('密码', { exact: true }).fill('p@ss#1')
  await press('保存')
  await office.see('已设置 2 台摄像机的账号')
  await open('总排口球机')
  await plays('总排口球机的实时画面')
})

test('cameras: a clip is kept and plays', async () => {
  await press('开启录像')
  await office.see('停止录像')
  await run('Registry-RecordCameras')
  await press('立即检查')
  await office.see('已检查')
  // The recording needs some length.
  await page.waitForTimeout(8000)
  await press('留存一段录像')
  await page.getByLabel('留存理由').fill('烟气发黑')
  await press('留存')
  await until('the clip', () => run('Registry-CutClips').then(async () => (await engineer('/api/cameras/clips?state=kept')).total === 1), 90)
  await plays('总排口球机的实时画面')
  await picture('live')
  await page.goto(`${house.base}/cameras/clips`)
  await page.getByText('总排口球机', { exact: true }).click()
  await page.getByLabel('总排口球机.mp4').evaluate(video => Object.assign(video, { muted: true }).play())
  await plays('总排口球机.mp4')
  await picture('clip')
})

test('cameras: H.265 is explained, and still gives a picture', async () => {
  await open('新装枪机')
  await office.see('视频编码是 H.265，该浏览器不能播放')
  await press('查看当前图片')
  await until('the picture', () => page.getByAltText('新装枪机的图片').evaluate(image => image.naturalWidth === 96), 60)
  await picture('h265')
})

test('cameras: the page of a mark has the cameras and clips of its outlet', async () => {
  const [from, to] = [Date.now() - 1800_000, Date.now()].map(at => new Date(at - at % 60_000).toISOString())
  const { marks } = await enterprise('/api/marks', { outletId: outlet, kind: 'calibration', from, to, reason: '例行校准仪器' })
  await page.goto(`${house.base}/marks/${marks.at(-1).id}`)
  await page.getByRole('button', { name: /^录像 .*总排口球机/ }).click()
  await office.see('SHA-256')
  await picture('mark')
  await press('查看画面：总排口球机')
  await plays('总排口球机的实时画面')
})
