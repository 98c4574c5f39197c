// Visits without their pages, for walks that are about what comes before and after. The walk of the exceedance fills the record by hand.
import { ask } from './stations.mjs'

/** Sends as the page would, and throws the refusal in the house's words. */
export const send = (page, method, path, body) => page.evaluate(async ([verb, address, fields]) => {
  const headers = { 'content-type': 'application/json', 'X-Requested-With': 'qingjian' }
  const answer = await fetch(address, { method: verb, headers, body: fields })
  const text = await answer.text()
  if (!answer.ok) throw new Error(`${address}: ${text}`)
  return text && JSON.parse(text)
}, [method, path, JSON.stringify(body)])

/** Takes an act on the version that is there now. */
export async function take(page, thing, act, fields = {}) {
  const read = await ask(page, thing)
  return send(page, 'POST', `${thing}/${act}`, { ...fields, version: read.version ?? read.case.version })
}

/** Sends two officers, named with the leading one first. */
export async function dispatch(page, task, names, instruction) {
  const people = Object.values(await ask(page, `${task}/officers`)).find(Array.isArray)
  const [lead, second] = names.map(name => people.find(one => one.name === name).personId)
  await take(page, task, 'dispatch', { lead, second, instruction })
}

/** Sends two officers to an enterprise until its cap of the year is reached. */
export async function useUpVisits(page, enterpriseId, names) {
  for (let left = 1; left > 0;) {
    const task = `/api/tasks/${(await send(page, 'POST', '/api/tasks', { enterpriseId, element: 'air', matter: '日常检查' })).id}`
    const { visits } = await ask(page, `${task}/officers`)
    await dispatch(page, task, names)
    left = visits.cap - visits.made - 1
  }
}

/** Uploads a picture that no other equals, and answers its id. */
export const drawn = page => page.evaluate(async () => {
  const canvas = Object.assign(document.createElement('canvas'), { width: 400, height: 100 })
  canvas.getContext('2d').fillText(String(Math.random()), 20, 50)
  const form = new FormData()
  form.append('file', await new Promise(done => canvas.toBlob(done)), '扫描件.png')
  return (await (await fetch('/api/files/', { method: 'POST', headers: { 'X-Requested-With': 'qingjian' }, body: form })).json()).id
})

/** From an accepted task to its sealed record, in the window of its leading officer. `violation` is what was found. */
export async function inspect(page, task, violation) {
  const { crew } = await ask(page, task)
  const record = `/api/inspections/${(await take(page, task, 'arrive', { longitude: 109.94, latitude: 33.87, accuracy: 12 })).id}`
  const { version, content, checklist, startedAt } = await ask(page, record)
  const plain = { yes_no_na: 'na', number: '1', day: '2030-12-31', text: '本次不涉及', photo: '' }
  const answers = (checklist?.items ?? []).map(item => ({ itemId: item.id, answer: plain[item.answerType] ?? item.choices[0], note: '本次不涉及' }))
  const words = { production: '正常生产。', permits: '排污许可证在有效期内。', treatment: '已查看。', sampling: '未采样。', siteContact: '吴某', siteContactDuty: '环保负责人' }
  const result = { found: Boolean(violation), violation: violation ?? '未发现违法行为', measures: violation ? '责令改正。' : '' }
  await page.waitForTimeout(1_100)
  await send(page, 'PUT', record, {
    version,
    startedAt,
    endedAt: new Date().toISOString(),
    content: { ...content, ...words, ...result, answers, certificateShownAt: startedAt, rightsReadAt: startedAt, partyConfirmed: true },
  })
  if (violation) await send(page, 'POST', `${record}/photos`, { fileId: await drawn(page), subject: '现场', proves: violation, takenAt: startedAt })
  for (const signer of [...crew.map(one => ({ role: 'officer', personId: one.personId })), { role: 'party', name: '吴某' }])
    await take(page, record, 'signatures', { ...signer, fileId: await drawn(page), refused: false })
  await take(page, record, 'seal')
}
