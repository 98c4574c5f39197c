// 现场发现: from a yard that no register knows, without a network, to a signed order to rectify; then approval, source and the form of the case.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { openHouse, openWire, password } from './field/ownHouse.mjs'
import { camera, openPhone, pictures } from './field/phone.mjs'
import { orderArrived, orderOnSite, stockedForOrders } from './field/serve.mjs'
import { atDoor, compare, read } from './field/steps.mjs'
import { press } from './hands.mjs'
import { asPages, openWindow, settled } from './house.mjs'
import { expectText, inOrder, until } from './stations.mjs'

const [yard, name, owner] = [{ longitude: 110.03, latitude: 33.82 }, '演示顺达废品回收站', '11010519491231002X']
const [faults, phones] = [[], []]
let folder, house, wire, ask, first, second, shoot, sighting, broken

const station = (title, run) => [`found: ${title}`, async () => [...await run() ?? [], ...faults.splice(0)]]

test.afterEach(async () => {
  broken = test.info().status !== 'passed'
  if (!broken) return
  console.log([...faults, `The server's log and the phones are kept in ${folder}.`].join('\n'))
  await Promise.allSettled(phones.map((phone, at) => phone.picture(`found-failed-${at}`)))
})

test.afterAll(async () => {
  await Promise.all([...phones.map(phone => phone.kill()), house?.kill(), wire?.close()])
  if (folder && !broken) rmSync(folder, { recursive: true, maxRetries: 5 })
})

async function enrolled(account, place = yard) {
  const prepare = ({ page }) => page.on('response', answer => { if (answer.status() === 403) faults.push(`${account} may not ask ${answer.url()}`) })
  const phone = await openPhone(join(folder, account), wire.base, { faults, place, prepare })
  phones.push(phone)
  await phone.signIn(account)
  await Promise.all([phone.page.waitForResponse('**/api/field/surroundings').then(answer => answer.finished()), phone.choosePin()])
  await phone.stocked()
  return phone
}

async function atDesk(account, path) {
  const window = await openWindow({ origin: house.base })
  await window.page.request.post(`${house.base}/api/session`, { data: { name: account, password }, headers: asPages })
  await window.page.goto(house.base + path)
  return { ...window, picture: title => settled(window.page).then(() => window.page.screenshot({ path: join(pictures, `found-${title}.png`) })) }
}

async function act({ page, picture }, word, title, shown) {
  await press(page, word)
  const send = page.getByRole('dialog').getByRole('button', { name: word, exact: true })
  await page.getByRole('dialog').getByText(shown).first().waitFor()
  await picture(title)
  await send.click()
  await page.getByRole('dialog').waitFor({ state: 'hidden' })
}

async function photograph(phone) {
  const before = await phone.page.locator('.shot').count()
  await phone.give('拍照', shoot.photo())
  await phone.page.locator('.shot').nth(before).waitFor()
  await phone.page.locator('label[aria-busy=true]').waitFor({ state: 'detached' })
}

inOrder([
  station('place, photos and party are kept without a network, and outlive the browser', async () => {
    folder = mkdtempSync(join(tmpdir(), 'qingjian-found-'))
    house = await openHouse(folder)
    wire = await openWire(house.port)
    ask = await house.desk('zhidui')
    first = await enrolled('zhifa1')
    await stockedForOrders(first)
    second = await enrolled('zhifa2')
    shoot = await camera(folder, first.page)
    wire.cut()

    // Opened by mistake and left: nothing comes of it.
    await first.exactly('现场发现')
    await first.page.getByLabel('返回').click()
    await first.exactly('现场发现')
    await first.see('附近无已登记的污染源')
    await first.tap('只存线索')
    await first.tap('请填写详细地点')
    await first.type('地点', '沙河子桥北的院子')
    await first.exactly('固体废物')
    await first.type('看到的情况', '院内露天堆放 14 桶废机油，地面有油污')
    await first.exactly('个体工商户')
    for (const [label, text] of [['字号', name], [/^\s*经营者\s*$/, '王川'], ['经营者身份证件号码', owner], ['经营场所', '商州区沙河子镇桥北']])
      await first.type(label, text)
    await photograph(first)
    await photograph(first)

    // Chromium writes its cookies only every 30 seconds, and a phone that is killed sooner has to sign in again.
    await until('the cookie on disk', async () => readFileSync(join(folder, 'zhifa1', 'Default', 'Cookies')).includes('qj_session'), 60)
    await first.kill()
    await first.start()
    await first.unlock()
    await first.see('记录未填完')
    await first.picture('found-tasks')
    await first.tap('记录未填完')
    await first.page.locator('.shot img').nth(1).waitFor()
    await expect(first.page.getByLabel('区县')).toHaveValue('611002')
    await expect(first.page.getByLabel('字号')).toHaveValue(name)
    await first.picture('found')
    await first.page.getByLabel('看第 2 份').click()
    await first.tap('不采用')
    await first.tap('恢复采用')
    await first.see('不采用')
    await first.picture('found-photo')
    await first.tap('完成')
  }),

  station('two officers make the record at once, and the party signs for an order to rectify', async () => {
    const colleague = (await ask('/api/demo/accounts')).find(one => one.name === 'zhifa2').person
    const wrong = first.page.locator('option', { hasText: '（', hasNotText: colleague }).first()
    await first.page.getByLabel('同行的执法人员').selectOption(await wrong.getAttribute('value'))
    await first.tap('立即制作笔录')
    await first.tap('仅情况紧急时可未经批准')
    await first.exactly('证据可能灭失')
    await first.picture('found-crew')
    await first.page.getByRole('button', { name: '立即制作笔录' }).dblclick({ delay: 150 })
    await first.tap('更正同行人员')
    await first.see('当前记录为')
    await first.picture('found-colleague')
    await first.tap(colleague)
    await first.tap('两部手机互相扫码')
    await second.tap('扫码')
    await second.scan(first)
    await first.tap('扫对方的码')
    await first.scan(second)
    await second.tap('对方已扫码')
    await atDoor(first)
    await first.see('证据 2 份')
    await first.page.getByLabel('返回').click()
    await first.tap('现场情况和结论')
    await first.exactly('发现违法行为')
    const parts = { 建设和生产情况: '正在收购废品。', 环保手续: '未能提供。', 产污和治污设施运行情况: '没有防渗、防雨设施。', 现场措施: '责令改正。' }
    for (const [label, text] of Object.entries(parts)) await first.type(label, text)
    await first.tap('结束检查，阅读全文')
    await expectText(first.page, '个体工商户', '因证据可能灭失', '14 桶废机油')
    await first.picture('found-read')
    await read(first)
    await first.sign()
    await first.see('同事签字')
    await second.tap('扫同事的码')
    await second.scan(first)
    await second.sign()
    await first.tap('扫对方的码')
    await first.scan(second)
    await second.tap('对方已扫码')
    await second.tap('结束我的记录')
    await first.sign()
    await first.tap('封存笔录')
    await first.see('联网后自动报局领导补办审批')
    await first.picture('found-sealed')
    await orderOnSite(first)
    expect((await ask('/api/sightings')).total).toBe(0)
  }),

  station('all of it arrives once, and a leader approves', async () => {
    wire.down = false
    await Promise.all([first.see('已有回执'), second.see('已有回执'), first.see('待局领导补办审批')])
    await second.kill()
    expect(JSON.stringify(await orderArrived(ask))).toContain(name)
    const { items } = await ask('/api/sightings')
    expect([items.map(one => one.target), (await ask('/api/notebooks')).total]).toEqual([[name], 2])
    sighting = `/sightings/${items[0].id}`

    const head = await atDesk('juzhang', '/sightings')
    await expectText(head.page, name)
    await head.picture('list')
    await head.page.goto(house.base + sighting)
    await expectText(head.page, '现场签字的笔录', '证据可能灭失')
    await head.picture('waiting')
    await act(head, '补办审批', 'approve', '同意补办')
    await until('the record', async () => (await ask(`/api${sighting}/material`)).recordId, 60)
    await head.page.getByRole('link', { name: '手机上的逐条记录' }).click()
    await expectText(head.page, '已入卷', '在签名范围内')
    await head.picture('notebook')
    await first.tap('检查下一家')
    await first.see('局领导已补办审批')
    await Promise.all([first.kill(), head.context.close()])
    const clue = await ask(`/api/clues/${(await ask(`/api${sighting}`)).thing.clueId}`)
    return [...head.take(), ...await compare(ask, clue.tasks, shoot.hashes)]
  }),

  station('the officer registers the source and opens the form of the case without typing', async () => {
    const officer = await atDesk('zhifa1', sighting)
    const { page } = officer
    await act(officer, '建立污染源档案', 'register', '工厂、作坊')
    await until('the source', async () => (await ask(`/api/sources?q=${name}`)).total === 1, 60)
    const { enterpriseId } = (await ask(`/api${sighting}`)).thing
    await until('the order in its file', async () => (await ask(`/api/sources/${enterpriseId}/open`)).some(one => one.kind === '现场责令改正'), 60)
    await page.getByRole('link', { name: '打开线索' }).click()
    await expectText(page, '来自现场发现')
    await officer.picture('clue')
    await page.getByRole('button', { name: /提[出请]立案/ }).click()
    await expectText(page, '个体工商户', '经营者')
    await until('the party', () => page.locator('main').evaluate((main, number) =>
      main.innerText.includes(number) || [...main.querySelectorAll('input')].some(one => one.value === number), owner), 60)
    await officer.picture('filing')
    await officer.context.close()
    return officer.take()
  }),

  station('a grid worker is offered that source, and reports on it without a network', async () => {
    const worker = await enrolled('wangge', { ...yard, longitude: yard.longitude + 0.001 })
    wire.cut()
    await worker.exactly('现场发现')
    await worker.see('附近有 1 家已登记')
    await photograph(worker)
    await worker.picture('found-near')
    await worker.tap('选择该单位')
    await expect(worker.page.getByText('立即制作笔录')).toHaveCount(0)
    await worker.exactly('上报')
    await worker.see('有信号时自动上报')
    wire.down = false
    await worker.see('已有回执')
    await worker.picture('found-reported')
    await worker.tap('完成')
    await worker.see('我上报的线索')
    await worker.picture('found-reports')
    const { enterpriseId } = (await ask(`/api${sighting}`)).thing
    expect((await ask(`/api/clues?enterpriseId=${enterpriseId}`)).total).toBe(2)
  }),
])
