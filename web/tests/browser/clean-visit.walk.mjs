// A visit to the cement works at which nothing is found, from the list of tasks to the seal, with its taps counted.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { dispatch, openHouse } from './field/ownHouse.mjs'
import { camera, openPhone } from './field/phone.mjs'
import { checkGroups, read } from './field/steps.mjs'

let folder, house, phone

test.afterAll(async () => {
  await Promise.all([phone?.kill(), house?.kill()])
  if (folder) rmSync(folder, { recursive: true, maxRetries: 5 })
})

/** The page counts every touch itself, also those that open a field or the camera. Only the strokes of signatures are left out. */
const countTaps = page => page.evaluate(() => {
  window.taps = []
  addEventListener('pointerdown', ({ target }) => {
    if (!target.closest('[aria-label=签名区]')) window.taps.push((target.closest('a, button, label') ?? target).textContent.trim())
  }, true)
})

async function photograph(word, file) {
  const [chooser] = await Promise.all([phone.page.waitForEvent('filechooser'), phone.page.locator('label', { hasText: word }).click()])
  await chooser.setFiles(file)
}

test('phone: a clean visit takes at most 25 taps, and its record says no more than the officer did', async () => {
  const faults = []
  folder = mkdtempSync(join(tmpdir(), 'qingjian-clean-'))
  house = await openHouse(folder)
  const ask = await house.desk('zhidui')
  const [task] = await dispatch(ask, 1)
  phone = await openPhone(join(folder, 'phone'), `http://localhost:${house.port}`, { faults })
  const { page } = phone
  await phone.signIn('zhifa1')
  await phone.choosePin()
  await phone.stocked()
  const shoot = await camera(folder, page)

  await countTaps(page)
  await phone.tap('检查要点')
  await phone.tap('已到达，开始检查')
  await photograph('拍摄两人亮证', shoot.photo())
  await page.getByText('两部手机互相扫码').waitFor({ state: 'detached' })
  await phone.tap('已出示')
  await page.getByText('已出示').waitFor({ state: 'detached' })
  for (const word of ['对方已确认', '不申请']) await phone.tap(word)
  for (const [label, text] of [['现场负责人', '王川'], ['职务', '环保负责人'], ['身份证件号码', '11010519491231002X']]) {
    await page.getByLabel(label).click()
    await phone.type(label, text)
  }
  await phone.tap('按清单查')
  await checkGroups(phone, async number => {
    if (number === 1) {
      await photograph('拍照', shoot.photo())
      await page.locator('a.exhibit', { hasText: '厂区大门' }).waitFor()
    }
    await phone.picture(`group-${number}`)
  })
  await phone.picture('clean-facts')
  await phone.tap('未发现违法，阅读全文')
  const text = (await page.locator('article').innerText()).replace(/\s/g, '')
  await read(phone)
  for (let signed = 0; signed < 3; signed++) {
    await phone.sign()
    await page.getByText('已签').nth(signed).waitFor()
  }
  await phone.tap('封存笔录')
  await phone.see('已有回执')

  const taps = await page.evaluate(() => window.taps)
  console.log(`     ${taps.length} taps, ${text.length} characters to read`)
  expect(taps.length, taps.join(' › ')).toBeLessThanOrEqual(25)
  expect(text.length, text).toBeLessThan(1700)
  const { state, checklist, content } = await ask(`/api/inspections/${(await ask(`/api/tasks/${task.id}`)).inspectionId}`)
  expect([state, checklist.id, content.found]).toEqual(['sealed', 'CK-CEM', false])
  const checks = checklist.items.filter(item => item.answerType === 'yes_no_na')
  expect(content.answers.filter(one => one.together).map(one => one.itemId)).toEqual(checks.map(item => item.id))
  expect(content.answers.filter(one => !one.together).map(one => one.answer)).toEqual(['正常生产'])
  for (const { question, says } of checks) {
    expect(text.split(question), question).toHaveLength(2)
    expect(text).not.toContain(says.yes)
  }
  expect(faults).toEqual([])
})
