// A day of a station is found in the calendar, its county gets a target, and the ranks of its month become a bulletin that the public reads.
import { fill, inDays, press, submit, today } from './hands.mjs'
import { asPages, base, visit } from './house.mjs'
import { expectText, inOrder, openLine } from './stations.mjs'

const { desk, walks } = openLine()

async function bulletin() {
  const engineer = await desk('jiankong')
  const post = (path, data) => engineer.request.post(`${base}/api/${path}`, { headers: asPages, data })
  const site = { code: 'WALK-AIR', name: '柞水乾佑', kind: 'air', level: 'county', division: '611026', longitude: 109.12, latitude: 33.69 }
  const { id } = await (await post('sites', site)).json()
  // In a month long enough ago to be nobody else's.
  const day = inDays(-Number(today().slice(8)) - 430)
  const values = { a34004: 200, a34002: 220, a05024: 40, a21004: 20, a21026: 5, a21005: 0.5 }
  await post(`sites/${id}/values`, { rows: Array.from({ length: 24 }, (_, hour) => ({ at: `${day}T${String(hour).padStart(2, '0')}:00:00+08:00`, values })) })

  await visit(engineer, `/air?part=days&place=${id}&year=${day.slice(0, 4)}`)
  await engineer.getByRole('button', { name: /250 重度污染/ }).waitFor()
  // A day of one value reaches the ranks only after somebody has confirmed it.
  await visit(engineer, `/site-suspects/${id}-constant`)
  await press(engineer, '确认有效')
  await fill(engineer, '理由', '仪器正常。')
  await submit(engineer, '确认有效')
  await expectText(engineer, '核实记录')
  await visit(engineer, `/quality-ranks?period=${day.slice(0, 7)}`)
  await press(engineer, '起草通报')
  await press(engineer, '填写工作要求')
  await fill(engineer, '工作要求', '请柞水县补齐数据。')
  await submit(engineer, '填写工作要求')
  await expectText(engineer, '请柞水县补齐数据。')
  await press(engineer, '提交签发')
  await expectText(engineer, '待签发')

  const head = await desk('juzhang')
  await visit(head, `/quality-targets?year=${day.slice(0, 4)}`)
  await head.getByRole('row', { name: /^柞水县/ }).getByRole('button', { name: '设定目标' }).click()
  await head.locator('.el-dialog:visible').waitFor()
  await fill(head, '优良天数', '330')
  await submit(head, '设定目标')
  await expectText(head, '数据不足')
  await visit(head, new URL(engineer.url()).pathname)
  await press(head, '签发并公开')
  await head.getByText('一、环境空气质量').waitFor()
  await submit(head, '签发并公开')
  await head.goto(base + await head.getByRole('link', { name: '公开页面' }).getAttribute('href'))
  await expectText(head, '下载原文', '柞水县', '请柞水县补齐数据。')
}

inOrder(walks([['the ranks of a month become a public bulletin', bulletin]]))
