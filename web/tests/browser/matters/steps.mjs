// What several of the matters go through. Forms that the exceedance fills by hand are sent without their pages here.
import { doAct, fill, picture, press, setDay, submit, today } from '../hands.mjs'
import { settled } from '../house.mjs'
import { ask, expectText } from '../stations.mjs'
import { inspect, send, take } from '../visits.mjs'

/** The officer finds the task, goes there and seals the record. */
export async function visitSite({ fromInbox }, officer, task, violation, says) {
  const page = await fromInbox(officer, task, '接受', { says })
  await take(page, `/api${task}`, 'accept')
  await inspect(page, `/api${task}`, violation)
}

/** From a clue that a visit confirmed to the investigation. Answers the address of the case. */
export async function fileCase({ desk, fromInbox }, officer, task, causeCode, violation) {
  const { clues: [clue] } = await ask(await desk(officer), `/api${task}`)
  const page = await fromInbox(officer, `/clues/${clue.id}`, '立案', { says: [violation] })
  const conditions = { primaFacie: true, punishable: true, ownJurisdiction: true, withinLimitation: true }
  const file = `/cases/${(await send(page, 'POST', `/api/clues/${clue.id}/case`, { causeCode, reason: '现场检查属实。', conditions })).id}`
  await take(await fromInbox('zhidui', file, '签署机构意见', { says: [violation] }), `/api${file}`, 'endorse-filing', { opinion: '同意承办人意见。' })
  await take(await fromInbox('juzhang', file, '审批立案', { says: [violation] }), `/api${file}`, 'approve-filing', { opinion: '同意立案。' })
  await take(await fromInbox(officer, file, '开始调查', { says: [violation] }), `/api${file}`, 'begin-investigation', { noConflict: true })
  return file
}

/** Papers must not rest on rules from memory until the legal desk has confirmed them: one by hand, the others by the same act without the page. */
export async function confirmRules({ fromInbox }) {
  const page = await fromInbox('fagui', '/rules?state=waiting', '确认')
  await page.locator('.el-table__body tr.el-table__row', { hasText: /待(法制)?确认/ }).locator('a').first().click()
  await settled(page)
  await picture(page, '16-rule')
  await press(page, '核对原文并确认')
  await fill(page, '对照的文件', '生态环境部公布的标准文本')
  await fill(page, '核对的内容和结论', '逐项核对，与原文一致。')
  await submit(page, '确认')
  const refused = await page.evaluate(async () => {
    const { items } = await (await fetch('/api/rules?state=waiting&size=200')).json()
    const answers = await Promise.all(items.map(rule => fetch(`/api/rules/${rule.digest}/confirm`, {
      method: 'POST', headers: { 'content-type': 'application/json', 'X-Requested-With': 'qingjian' },
      body: JSON.stringify({ source: '生态环境部公布的标准文本', note: '逐项核对，与原文一致。' }),
    })))
    return answers.filter(answer => !answer.ok).length
  })
  if (refused > 0) throw new Error(`${refused} confirmations were refused`)
}

/** On a telephone the page of the case in front shows all its stages, and its papers before the elements. */
export async function fitsPhone(page) {
  const size = page.viewportSize()
  await page.setViewportSize({ width: 390, height: 844 })
  await settled(page)
  const cut = await page.locator('.procedure .scroll').evaluate(bar => bar.scrollWidth > bar.clientWidth)
  const [papers, proofs] = await Promise.all(['.papers-short', '.proofs'].map(part => page.locator(part).boundingBox()))
  await page.setViewportSize(size)
  if (cut) throw new Error('On a telephone the stages are cut.')
  if (papers.y > proofs.y) throw new Error('On a telephone the elements stand before the papers.')
}

/** Finds each item of a review in order and writes the conclusion. */
export async function examine(page, label, conclusion) {
  const items = page.locator('.ticks .el-radio:visible', { hasText: '符合要求' })
  await items.first().waitFor()
  for (const one of await items.all()) await one.click()
  await fill(page, label, conclusion)
}

/** The same for the items of a head's approval. */
export async function approveItems(page) {
  const items = page.locator('.ticks .el-radio:visible', { hasText: '符合要求' })
  await items.first().waitFor()
  for (const one of await items.all()) await one.click()
}

export async function review({ fromInbox }, file, says) {
  const page = await fromInbox('anshen', file, '案件审查', { says })
  await doAct(page, '审查通过', () => examine(page, '审查结论', '同意调查报告的意见。'), '审查通过')
}

/** Registers the service of the paper that waits, handed over today. */
export async function serve(page, title, receiver) {
  await page.locator('.papers tr', { hasText: title }).getByRole('button', { name: '送达', exact: true }).click()
  await page.locator('form.form-page:visible').waitFor()
  await setDay(page, '收到日期', today())
  await fill(page, '收件人', receiver)
  await fill(page, '与当事人的关系', '环保负责人')
  await fill(page, '送达地点', '当事人办公室')
  await submit(page, '送达')
}

/** The officer proposes on the ground that the form offers, the leader closes; `says` is what the closing form must say. */
export async function closeCase({ fromInbox, paper }, officer, file, result, says) {
  const page = await fromInbox(officer, file, '结案')
  await doAct(page, '提请结案', () => fill(page, '处理结果和说明', result), '提请结案')
  const head = await fromInbox('juzhang', file, '审批结案')
  await doAct(head, '批准结案', () => head.getByText(result).locator('visible=true').first().waitFor(), '批准结案')
  await expectText(head, '已结案')
  await paper(head, '结案审批表', [result, ...says])
}
