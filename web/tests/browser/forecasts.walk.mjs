// From a forecast of heavy pollution through the inbox to a warning in public, and to its end.
import { doAct, fill, inDays, picture, press, submit, today } from './hands.mjs'
import { openWindow, visit } from './house.mjs'
import { leftovers, overlaps, rawText } from './looks.mjs'
import { ask, expectText, inOrder, openLine } from './stations.mjs'

const { desk, walks } = openLine()

const send = (page, path, body) => page.evaluate(async ([address, json]) => {
  const headers = { 'Content-Type': 'application/json', 'X-Requested-With': 'qingjian' }
  const answer = await fetch(address, { method: 'POST', headers, body: json })
  if (!answer.ok) throw new Error(await answer.text())
  return answer.status === 204 ? null : answer.json()
}, [path, JSON.stringify(body)])

async function warn() {
  const engineer = await desk('jiankong')
  const days = [today(), inDays(1), inDays(2)].map(day => ({ day, range: '205-235', primary: 'PM2.5' }))
  const issuedAt = `${inDays(-1)}T16:00:00+08:00`
  await send(engineer, '/api/official-forecasts', { division: '611025', issuer: '镇安县环境监测站', issuedAt, days })
  // The job that raises the reminder runs once a minute.
  let reminder
  for (let second = 0; second < 90 && !reminder; second++) {
    await engineer.waitForTimeout(1000)
    reminder = (await ask(engineer, '/api/inbox?box=todo&kind=预报提醒')).items.find(item => item.title.startsWith('镇安县'))
  }
  await visit(engineer, reminder.path)
  await expectText(engineer, '镇安县正式预报达到重污染天气橙色预警条件', '重度污染')
  await picture(engineer, '90-forecast-warning')
  await press(engineer, '提请启动预警')
  await fill(engineer, '会商意见', '静稳天气持续')
  await submit(engineer, '提请启动预警')
  await engineer.waitForURL(/\/episodes\//)

  const leader = await desk('juzhang')
  await visit(leader, new URL(engineer.url()).pathname)
  await doAct(leader, '批准启动')
  await leader.locator('.el-message-box').getByRole('button', { name: '批准启动' }).click()
  await expectText(leader, '停限产执行情况')

  const { page, context, take } = await openWindow({ size: { width: 390, height: 844 } })
  await visit(page, '/public/forecast')
  await expectText(page, '镇安县重污染天气橙色预警', '镇安县环境监测站')
  await picture(page, '91-public-forecast')
  const faults = [...take(), ...(await Promise.all([leftovers, rawText, overlaps].map(check => check(page)))).flat()]
  await context.close()

  await doAct(leader, '解除', () => fill(leader, '理由', '冷空气过境'), '解除')
  await expectText(leader, '已解除')
  return faults
}

async function official() {
  const engineer = await desk('jiankong')
  await visit(engineer, '/forecast-board')
  await press(engineer, '录入正式预报')
  await fill(engineer, '发布单位', '省环境监测中心站')
  await engineer.getByLabel(/日AQI范围$/).nth(1).fill('85-115')
  await submit(engineer, '发布')
  await engineer.locator('li', { hasText: 'AQI 85～115' }).getByRole('link').click()
  await doAct(engineer, '订正', async () => {
    await fill(engineer, 'AQI范围', '105～135')
    await fill(engineer, '理由', '会商后调高')
  }, '订正')
  await expectText(engineer, '订正前的内容')

  const { page, context, take } = await openWindow({ size: { width: 390, height: 844 } })
  await visit(page, '/public/forecast')
  await expectText(page, 'AQI 105～135', '已订正', '省环境监测中心站')
  const faults = [...take(), ...await overlaps(page)]
  await context.close()
  return faults
}

inOrder(walks([['a forecast becomes a warning in public', warn], ['an official forecast is entered, revised and shown in public', official]]))
