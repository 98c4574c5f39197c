// The steps of a visit, as an officer takes them.
import { createHash } from 'node:crypto'

export async function arrive(phone, task) {
  await phone.page.goto(new URL(`/field/tasks/${task.id}`, phone.page.url()).href)
  await phone.unlock()
  await phone.see('已到达，开始检查')
  await phone.picture('look-here')
  await phone.tap('已到达，开始检查')
  await phone.see('亮证和告知')
  return new URL(phone.page.url()).pathname.replace('/door', '')
}

export async function atDoor(phone) {
  await phone.tap('已出示')
  await phone.tap('对方已确认')
  await phone.tap('不申请')
  await phone.type('现场负责人', '王川')
  await phone.type('职务', '环保负责人')
  await phone.type(/^\s*身份证件号码/, '１１０１０５１９４９１２３１００２ｘ')
  await phone.page.evaluate(() => scrollTo(0, 0))
  await phone.picture('door')
  await phone.tap(/按清单查|去取证/)
}

/** Moves each of these to the middle of the screen, as a reader's thumb does. */
async function scrollThrough(page, selector) {
  for (const one of await page.locator(selector).all()) await one.evaluate(line => {
    line.scrollIntoView({ block: 'center' })
    return new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(drawn, 50))))
  })
}

async function press(button) {
  await button.click()
  await button.and(button.page().locator('[aria-pressed=true]')).waitFor()
}

/** 否 at a question: the first fact that it offers, the officer's own words, and a photo. */
async function find(phone, row, shoot, words) {
  await press(row.getByRole('button', { name: '否', exact: true }))
  if (await row.locator('.fact-choices').count() > 0) await press(row.locator('.fact-choices button').first())
  for (const blank of await row.locator('.blanks input').all()) await blank.fill('窑尾')
  await row.locator('textarea').fill(words)
  await row.locator('.stated', { hasText: words }).waitFor()
  await row.getByLabel('拍照').setInputFiles(shoot.photo())
  await row.locator('a.exhibit').waitFor()
  await row.locator('label[aria-busy=true]').waitFor({ state: 'detached' })
  await row.evaluate(section => section.scrollIntoView())
  await phone.picture('finding')
}

async function measure(phone, row) {
  await row.locator('.value').click()
  await phone.page.locator('.figures input').first().fill('５０６')
  if (await phone.page.getByLabel('氧含量').count() > 0) {
    await phone.type('氧含量', '9.1')
    await phone.see('您测的')
  }
  await phone.picture('gauge')
  await phone.tap('回到本组')
  await row.waitFor()
}

/** Goes through the groups of the checklist and finds nothing, except what `inGroup(number, count)` notes. It answers only what it must. */
export async function checkGroups(phone, inGroup) {
  const { page } = phone
  for (let number = 1, count = 1; number <= count; number++) {
    const heading = page.getByText(`第 ${number} 组，共`)
    count = Number(/共 (\d+)/.exec(await heading.innerText())[1])
    await inGroup?.(number, count)
    // Answers bring further questions, and then the group stays.
    for (let round = 0; await heading.count() > 0; round++) {
      if (round > 4) throw new Error(`group ${number} does not end: ${await page.innerText('main')}`)
      const unchosen = page.locator('.stacked .options:not(:has([aria-pressed=true]))')
      while (await unchosen.count() > 0) {
        const item = await unchosen.first().evaluate(options => options.closest('.check-row').dataset.item)
        await press(page.locator(`[data-item="${item}"] .option`).first())
      }
      for (const box of await page.locator('.check-row:not(.finding) > .field :is(input, textarea)').all()) {
        await box.click()
        await box.fill(await box.getAttribute('type') === 'date' ? '2030-12-31' : await box.getAttribute('inputmode') ? '５０６' : '正常')
      }
      await scrollThrough(page, '.check-row')
      count = Number(/共 (\d+)/.exec(await heading.innerText())[1])
      await page.locator('footer .filled').click()
      await page.locator('footer .filled:enabled, footer a.filled').waitFor()
    }
  }
}

/** Answers the checklist and ends at 目录. With a `finding`, in these words, the second group has a 否, and nitrogen oxides are measured where asked. */
export async function answer(phone, shoot, finding) {
  const { page } = phone
  await checkGroups(phone, async (number, count) => {
    if (!finding) return
    const checks = page.locator('.check-row').filter({ has: page.getByRole('button', { name: '否', exact: true }) })
    if (number === Math.min(2, count)) await find(phone, checks.first(), shoot, finding)
    const measured = page.locator('.check-row', { hasText: '氮氧化物折算浓度' })
    if (await measured.count() > 0) await measure(phone, measured)
  })
  if (page.url().endsWith('/facts')) await page.getByLabel('返回').click()
  await phone.see('照片、录像、录音和书证')
}

/** Says what each exhibit shows that does not say so yet. */
export async function describe(phone) {
  const bare = phone.page.locator('a.exhibit').filter({ hasText: '尚未填写说明' })
  for (let left = await bare.count(); left > 0; left--) {
    await bare.first().click()
    await phone.type(/拍摄对象|录音内容摘要/, '窑尾烟囱')
    await phone.type('证明内容', '连续排放')
    await phone.tap('完成')
    await phone.page.waitForFunction(now => document.querySelector('.chips') && document.body.innerText.split('尚未填写说明').length === now, left)
  }
}

export async function conclude(phone, found) {
  await phone.tap('现场情况和结论')
  await phone.tap(found ? '发现违法行为' : '未发现')
  await phone.page.locator('[aria-pressed=true]').waitFor()
  for (const box of await phone.page.locator('textarea[placeholder=必填]').all()) if (!await box.inputValue()) await box.fill('责令立即改正。')
  const box = phone.page.getByLabel('违法情况')
  if (found) await box.fill(`${await box.inputValue()}现场负责人称夜班人手不足。`)
  await phone.tap('结束检查，阅读全文')
}

export async function read(phone) {
  await phone.see('签字前读全文')
  await scrollThrough(phone.page, '.end')
  await phone.tap('去签字')
}

/** What is wrong with the exhibits at the server: each file made must be there once, and its bytes have the hash taken when it was made. */
export async function compare(ask, tasks, hashes) {
  const exhibits = (await Promise.all(tasks.map(task => ask(`/api/field/tasks/${task.id}/progress`)))).flatMap(progress => progress.exhibits)
  const faults = []
  for (const [name, made] of hashes) {
    const there = exhibits.filter(one => one.name === name)
    const hash = createHash('sha256')
    if (there.length === 1 && there[0].fileId) for await (const bytes of await ask(`/api/files/${there[0].fileId}`)) hash.update(bytes)
    if (hash.digest('hex') !== made) faults.push(`${name}: ${there.length} at the server, and not equal`)
  }
  return faults
}
