// The officer's phone: two visits without a network, while browser, line and server fail. The long campaign takes a film of 500 MB.
import { createHash } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from '@playwright/test'
import { dispatch, openHouse, openWire } from './field/ownHouse.mjs'
import { camera, openPhone, pictures } from './field/phone.mjs'
import { answer, arrive, atDoor, compare, conclude, describe, read } from './field/steps.mjs'
import { asPages, openWindow } from './house.mjs'
import { inOrder, until } from './stations.mjs'

const long = Boolean(process.env.QINGJIAN_LONG)
const [photos, film] = long ? [40, 500e6] : [14, 24e6]
const faults = []
let folder, house, wire, ask, tasks, first, second, shoot, visit, cutOff, broken

const station = (name, run) => [`phone: ${name}`, async () => [...await run() ?? [], ...faults.splice(0)]]

test.afterEach(() => {
  broken = test.info().status !== 'passed'
  if (broken) console.log([...faults, `The server's log and the phones are kept in ${folder}.`].join('\n'))
})

test.afterAll(async () => {
  await Promise.all([first?.kill(), second?.kill(), house?.kill(), wire?.close()])
  if (folder && !broken) rmSync(folder, { recursive: true, maxRetries: 5 })
})

async function revive(path) {
  await first.kill()
  await first.start(path)
  await first.unlock()
}

/** Photos on the page of a question, which names them by itself. */
async function photograph(count) {
  await first.page.locator('a.row').filter({ hasText: /^2．/ }).first().click()
  await first.page.locator('.check-row .wording').nth(1).click()
  await first.see('第 2 题')
  const before = await first.page.locator('a.exhibit').count()
  for (let made = 0; made < count; made++) {
    await first.give('拍照', shoot.photo())
    await first.page.locator('a.exhibit').nth(before + made).waitFor()
  }
  await first.page.locator('label[aria-busy=true]').waitFor({ state: 'detached' })
  await first.tap('目录')
}

inOrder([
  station('two officers take their tasks along, and the app opens without a network', async () => {
    folder = mkdtempSync(join(tmpdir(), 'qingjian-field-'))
    house = await openHouse(folder)
    wire = await openWire(house.port)
    ask = await house.desk('zhidui')
    tasks = await dispatch(ask, 3)
    first = await openPhone(join(folder, 'first'), wire.base, { faults })
    await first.signIn('zhifa1')
    await first.choosePin()
    await first.stocked()
    // The second officer unlocks with a passkey.
    second = await openPhone(join(folder, 'second'), wire.base, {
      faults,
      async prepare(phone) {
        phone.tools = await phone.context.newCDPSession(phone.page)
        await phone.tools.send('WebAuthn.enable')
        const options = { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true, hasPrf: true }
        phone.passkeys = await phone.tools.send('WebAuthn.addVirtualAuthenticator', { options })
        // It has 22 MB, and is told of room that other programs take meanwhile.
        await phone.tools.send('Storage.overrideQuotaForOrigin', { origin: wire.base, quotaSize: 22e6 })
        await phone.page.addInitScript(() => { navigator.storage.estimate = async () => ({ quota: 1e10, usage: 0 }) })
      },
    })
    await second.signIn('zhifa2')
    await second.tap('使用指纹或面容解锁')
    await second.stocked()
    shoot = await camera(folder, first.page)
    // The laws come after the tasks.
    await second.page.goto(`${wire.base}/field/law?q=处罚法第42条`)
    await second.tap('使用指纹或面容解锁')
    await second.see('执法人员不得少于两人')
    wire.cut()
    await second.page.goto(`${wire.base}/field/`)
    await second.tap('使用指纹或面容解锁')
    await second.see('今天 3 件')
    await second.see('离线')
    await second.picture('tasks')
    await second.page.locator('nav a', { hasText: '法规' }).click()
    await second.page.getByLabel('查法规和限值').fill('处罚法第42条')
    await second.see('执法人员不得少于两人')
    await second.page.locator('nav a', { hasText: '现场' }).click()
    await second.see(tasks[0].target)
    await second.page.locator('nav a', { hasText: '我' }).click()
    await second.see('可离线打开')
    await second.picture('me')
  }),

  station('both phones join by scanning, and the checklist is answered', async () => {
    visit = await arrive(first, tasks[0])
    await first.tap('两部手机互相扫码')
    await second.tap('扫码')
    await second.scan(first)
    await first.picture('second-officer')
    await first.tap('扫对方的码')
    await first.scan(second)
    await second.tap('对方已扫码')
    await atDoor(first)
    await answer(first, shoot, '3 号喷枪阀门关着')
    await photograph(photos / 2)
    await second.tap('照片、录像')
    await second.give('拍照', shoot.photo())
    await second.tap('完成')
  }),

  station('a film goes on where a killed browser left it, and no other film is taken for it', async () => {
    const path = shoot.film(film)
    await first.tap('照片、录像')
    await first.see('从相册或文件加入')
    // The system ends the browser when the third part is about to be sealed.
    await first.page.evaluate(() => {
      const [encrypt, parts] = [crypto.subtle.encrypt.bind(crypto.subtle), []]
      crypto.subtle.encrypt = (...given) => given[2].length > 1e6 && parts.push(0) > 2 ? new Promise(() => { window.stuck = true }) : encrypt(...given)
    })
    await first.give('录像', path)
    await first.page.waitForFunction(() => window.stuck)
    await revive(`${visit}/evidence`)
    const other = shoot.film(film)
    shoot.hashes.delete(other.slice(-8))
    await first.give('重新选择文件', other)
    await first.see('所选文件与上次未保存完的文件不一致')
    rmSync(other)
    await first.give('重新选择文件', path)
    await first.see('已存入手机')
    await first.tap('录音')
    await first.tap(/停 (?!0:00)\d/)
    await first.tap('完成')
    await first.page.locator('.chips').waitFor()
    await describe(first)
    await first.picture('evidence')
    await first.page.getByLabel('返回').click()
  }),

  station('the text is read whole, signed on both phones, sealed and printed', async () => {
    await first.tap('测量、采样')
    await first.tap('对方已当场改正')
    await first.type('改正内容', '打开 3 号喷枪阀门')
    await first.page.getByLabel('使用已拍照片').first().click()
    await first.give('拍改正后', shoot.photo())
    await first.page.getByText('改正后', { exact: true }).waitFor()
    await first.tap('手填样品')
    await first.tap('其他点位')
    for (const [label, text] of [['样品编号', 'ｐ-001'], ['封条号', 'F7'], ['采样点位', '总排口'], ['监测项目', '氨氮']]) await first.type(label, text)
    await first.tap('完成')
    await first.tap('按需办理')
    await first.tap('已告知，开始询问')
    await first.tap('从题库选')
    await first.page.locator('details[open] button').first().click()
    await first.type('答 1', '夜班人手不足。')
    await first.tap('询问结束')
    await first.tap('增加被询问人')
    await first.tap('已告知，开始询问')
    await first.type('姓名', '李夜班')
    await first.tap('从题库选')
    await first.page.locator('details[open] button').first().click()
    await first.type('答 1', '阀门是我关的。')
    await first.tap('询问结束')
    await first.see('增加被询问人')
    await first.picture('contents')
    await conclude(first, true)
    await first.tap('扫码并入')
    await second.page.getByLabel('返回').click()
    await second.tap('扫同事的码')
    await second.scan(first)
    await first.tap('扫对方的码')
    await first.scan(second)
    await first.page.locator('article mark').first().evaluate(line => line.scrollIntoView({ block: 'center' }))
    await first.picture('read-record')
    await read(first)
    await first.sign()
    await first.see('同事签字')
    await second.tap('对方已扫码')
    await second.tap('扫同事的码')
    await second.scan(first)
    await second.sign()
    await first.tap('扫对方的码')
    await first.scan(second)
    await second.tap('对方已扫码')
    await second.tap('结束我的记录')
    await first.sign()
    await first.page.locator('.turn', { hasText: '李夜班' }).waitFor()
    await first.sign()
    await first.tap('封存笔录')
    await first.see('尚未上传')
    await first.picture('sealed-offline')
    await first.tap('打印')
    await first.page.locator('figure img').last().waitFor()
    await first.page.pdf({ path: join(pictures, 'phone-print.pdf'), preferCSSPageSize: true })
  }),

  station('a second visit on one phone, whose party will not sign, outlives another kill', async () => {
    visit = await arrive(first, tasks[1])
    await first.give('拍摄两人亮证', shoot.photo())
    await first.see('已存入手机')
    await atDoor(first)
    await answer(first, shoot)
    await photograph(photos / 2)
    await conclude(first, false)
    await read(first)
    await first.sign()
    await first.see('已签')
    await revive(`${visit}/sign`)
    await first.see('已签')
    await first.sign()
    await first.tap('对方拒绝签名')
    await first.type('拒签的情况', '称须请示总经理')
    await first.type('见证人', '村委会张某')
    await first.tap('记录拒签')
    await first.tap('封存笔录')
    await first.see('笔录已封存')
  }),

  station('all of it arrives over a line that is cut, at a server that is killed, and every hash is equal', async () => {
    await first.context.clearCookies()
    wire.down = false
    await first.tap('登录已过期')
    await first.signIn('zhifa1')
    await first.page.getByLabel('账号').waitFor({ state: 'detached' })
    wire.shaky = 300_000
    const progress = () => ask(`/api/field/tasks/${tasks[0].id}/progress`)
    await until('the first photos', async () => (await progress()).exhibits.filter(one => one.fileId).length > 3)
    await house.kill()
    await house.start()
    await first.page.getByLabel('返回').click()
    await first.picture('sealed')
    await until('the photos', async () => (await progress()).exhibits.filter(one => !one.fileId).length <= 1)
    wire.shaky = 20e6
    await first.page.locator('.strip').click()
    await until('both receipts', async () => await first.page.getByText('已有回执').count() === 2, long ? 1200 : 240)
    await first.picture('outbox')
    await second.see('已有回执')
    wire.shaky = 0

    const found = await compare(ask, tasks, shoot.hashes)
    const records = await Promise.all(tasks.slice(0, 2).map(async task => ask(`/api/inspections/${(await ask(`/api/tasks/${task.id}`)).inspectionId}`)))
    for (const record of records) if (record.state !== 'sealed') found.push(`${record.number} is not sealed: ${await first.page.innerText('main')}`)
    const text = JSON.stringify(await ask(`/api/inspections/${records[0].id}/text`))
    for (const words of ['3 号喷枪阀门关着', '现场负责人称夜班人手不足。', '11010519491231002X', '样品编号P-001', '询问李夜班',
      '打开 3 号喷枪阀门', '的手机另记', '答：夜班人手不足。'])
      if (!text.includes(words)) found.push(`not in the paper: ${words}`)
    if (!records[0].signatures.some(one => one.role === 'interviewee' && one.fileId)) found.push('whoever was asked has not signed')
    if (!records[1].signatures.some(one => one.refused)) found.push('the refusal to sign is not in the record')
    const covered = (await progress()).exhibits.filter(one => !one.covered)
    if (covered.length > 0) found.push(`not under the signatures: ${covered.map(one => one.name)}`)
    if (long) writeFileSync(join(pictures, 'phone-record.pdf'),
      Buffer.from(await new Response(await ask(`/api/inspections/${records[0].id}/pdf`)).arrayBuffer()))
    console.log(`     ${shoot.hashes.size} files, ${wire.cuts} cuts of the line`)
    return found
  }),

  station('on a phone that fills up in the middle of a film, notes still save', async () => {
    wire.cut()
    await second.page.goto(`${wire.base}/field/tasks/${tasks[2].id}`)
    await second.tap('使用指纹或面容解锁')
    await second.tap('制作笔录')
    await second.give('拍摄两人亮证', shoot.photo())
    await second.see('已存入手机')
    visit = new URL(second.page.url()).pathname.replace('/door', '')
    await second.page.getByLabel('返回').click()
    await second.tap('照片、录像')
    cutOff = shoot.film(24e6)
    shoot.hashes.delete(cutOff.slice(-8))
    await second.see('从相册或文件加入')
    await second.give('录像', cutOff)
    await second.see('手机空间已满')
    await second.picture('full')
    await second.page.evaluate(async () => {
      const done = request => new Promise(end =>
        Object.assign(request, { onsuccess: () => end(request.result), oncomplete: () => end(true), onabort: () => end() }))
      const other = await done(Object.assign(indexedDB.open('other'), { onupgradeneeded: ({ target }) => target.result.createObjectStore('rest') }))
      for (let [size, key] = [1 << 20, 0]; size > 64;) {
        const writing = other.transaction('rest', 'readwrite')
        writing.objectStore('rest').put(Uint8Array.from({ length: size }, () => Math.random() * 256), key++)
        if (!await done(writing)) size >>= 2
      }
    })
    await second.page.getByLabel('返回').click()
    await second.tap('亮证和告知')
    await second.type('现场负责人', '满了也记得下')
    await second.tap('已出示')
    await second.page.getByText('已出示').waitFor({ state: 'detached' })
  }),

  station('with the passkey gone and the sign-in expired, the office opens the export', async () => {
    await second.tools.send('Storage.overrideQuotaForOrigin', { origin: wire.base })
    await second.page.goto(`${wire.base}/field/site`)
    await second.tap('使用指纹或面容解锁')
    await second.tap('开启轨迹')
    await second.see('正在记录轨迹')
    // Only a fresh place is recorded.
    await second.context.setGeolocation({ longitude: 109.941, latitude: 33.87, accuracy: 9 })
    await second.see(/\d 个位置待传/)
    await second.picture('track')
    await second.tools.send('WebAuthn.clearCredentials', second.passkeys)
    await second.context.clearCookies()
    await second.page.goto(`${wire.base}/field/`)
    await second.tap('无法解锁')
    await second.choosePin()
    // Recording can go on, with the checklist alone.
    await second.see(tasks[2].number)
    await second.page.locator('.strip').click()
    await second.see('有录像未保存完')
    await second.see('最后一段轨迹仍在手机中')
    await second.picture('new-key')
    const [download] = await Promise.all([second.page.waitForEvent('download'), second.tap('导出加密文件')])
    await download.saveAs(join(folder, 'export.qjx'))

    const { page, context } = await openWindow()
    await context.request.post(`${house.base}/api/session`,
      { data: { name: 'zhidui', password: 'Qingjian-Demo-2026' }, headers: asPages })
    await page.goto(`${house.base}/notebooks`)
    await page.getByRole('button', { name: '导入手机记录' }).click()
    await page.locator('.el-dialog input[type=file]').setInputFiles(join(folder, 'export.qjx'))
    await page.getByRole('button', { name: '导入', exact: true }).click()
    await page.locator('.el-dialog:visible').waitFor({ state: 'detached' })
    const [parked] = (await ask('/api/notebooks?state=parked')).items
    await page.goto(`${house.base}/notebooks/${parked.id}`)
    await page.getByText('逐条记录').click()
    await page.getByText('满了也记得下').waitFor()
    await page.screenshot({ path: join(pictures, 'notebook.png') })
    await page.goto(`${house.base}/inspections/${(await ask(`/api/tasks/${tasks[0].id}`)).inspectionId}`)
    await page.locator('.exhibits li').first().evaluate(line => line.scrollIntoView({ block: 'center' }))
    await page.screenshot({ path: join(pictures, 'record-from-phones.png') })
    await context.close()
    const found = await compare(ask, tasks.slice(2), new Map([...shoot.hashes].slice(-1)))
    const remnant = (await ask(`/api/field/tasks/${tasks[2].id}/progress`)).exhibits.find(one => one.medium === 'film')
    const begin = remnant && createHash('sha256').update(readFileSync(cutOff).subarray(0, remnant.size)).digest('hex')
    return remnant?.size > 0 && remnant.sha256 === begin ? found : [...found, 'the beginning of the half-stored film is not at the server']
  }),

  station('signed in again, the phone sends the track that waited under the lost key', async () => {
    wire.down = false
    await second.signIn('zhifa2')
    await second.see('已全部上传')
    const outings = await Promise.all(tasks.map(task => ask(`/api/tasks/${task.id}/outing`)))
    return outings.some(({ outing }) => outing.points > 0) ? [] : ['no point of the track is at the server']
  }),
])
