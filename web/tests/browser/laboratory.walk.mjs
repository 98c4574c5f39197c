// A sample in the laboratory: its analysis is typed, another person reviews it, a third signs, and the page shows the whole chain.
import { choose, doAct, fill, inDays, picture } from './hands.mjs'
import { asPages, base, settled, visit } from './house.mjs'
import { overlaps } from './looks.mjs'
import { inOrder, openLine } from './stations.mjs'

const { desk, walks } = openLine()

async function run() {
  const page = await desk('jiankong')
  const read = async path => (await page.request.get(`${base}/api/${path}`)).json()
  async function send(path, data) {
    const answer = await page.request.post(`${base}/api/${path}`, { headers: asPages, data })
    if (!answer.ok()) throw new Error(`${path}: ${await answer.text()}`)
    return answer.status() === 200 && (await answer.json()).id
  }
  const [number, anHourAgo] = [`WL-${Date.now() % 1e6}`, new Date(Date.now() - 3_600_000)]
  const laboratoryId = (await read('laboratories'))[0]?.id
    ?? await send('laboratories', { organisationId: (await read('laboratories/organisations')).find(one => one.name.includes('监控中心')).id })
  await send(`laboratories/${laboratoryId}/items`,
    { matrix: 'water', name: '氨氮', method: '纳氏试剂分光光度法 HJ 535-2009', unit: 'mg/L', detectionLimit: 0.025, validUntil: inDays(900) })
  await send('equipment', { kindCode: 'L01', model: '演示 FG-1', organisationId: laboratoryId, number })
  const siteId = await send('sites', { code: number, name: '演示河口', kind: 'water', level: 'county', division: '611002', longitude: 109.9, latitude: 33.9 })
  const sample = `/lab-samples/${await send('lab-samples', { laboratoryId, siteId, takenAt: anHourAgo, takenBy: '何俊杰', receivedAt: anHourAgo })}`

  await visit(page, sample)
  await doAct(page, '录入分析', async () => {
    await choose(page, '项目', '氨氮')
    await choose(page, '仪器', number)
    await fill(page, '平行样测定值', '0.43')
    await fill(page, '测定值', '0.41')
    await page.locator('.el-dialog:visible input[type=file]').first().setInputFiles({ name: '原始记录.txt', mimeType: 'text/plain', buffer: Buffer.from('0.213') })
    await settled(page)
    await picture(page, 'laboratory-analysis')
  }, '录入分析')
  await page.getByText('相对偏差2.38%').waitFor()
  await doAct(page, '提交审核')
  for (const [name, word, verb] of [['jianguan', '审核'], ['juzhang', '签发', '签发']]) {
    // Each has his own window: a page locks itself when its session goes to another person.
    const other = await desk(name)
    await visit(other, sample)
    await doAct(other, word, undefined, verb)
  }
  const signer = await desk('juzhang')
  await signer.locator('.analysis li', { hasText: '沈卫东' }).waitFor()
  await picture(signer, 'laboratory-chain')
  return overlaps(signer)
}

inOrder(walks([['a result is traced from its sample to its signature', run]]))
