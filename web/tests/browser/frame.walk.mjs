// The frame itself: signing in and out, tabs, search, keyboard.
import { picture } from './hands.mjs'
import { asPages, base, menuOf, openWindow, settled, signIn, visit } from './house.mjs'
import { walk } from './stations.mjs'

async function wrongPassword() {
  const { page, context } = await openWindow()
  await page.goto(`${base}/sign-in`)
  await page.fill('#account', 'zhifa2')
  await page.fill('#password', 'not this one')
  await page.click('button[type=submit]')
  const said = await page.locator('[role=alert]:visible').textContent()
  const coded = await page.locator('[role=alert]:visible a[href="/help/sign-in-failed"]', { hasText: '错误代码' }).count() > 0
  await context.close()
  return [...(coded ? [] : ['the refusal has no code']), ...(/锁定|不正确/.test(said) ? [] : [`said: ${said}`])]
}

async function demoCardFills() {
  const { page, context, take } = await openWindow()
  await page.goto(`${base}/sign-in`)
  await page.click('.cards button:has-text("zhifa1")')
  await page.click('button[type=submit]')
  await page.waitForSelector('header.top')
  const faults = take()
  await page.click('.who')
  await page.click('text=退出登录')
  await page.waitForURL(/sign-in/)
  await page.goto(`${base}/inbox`)
  await page.waitForSelector('#account')
  if (!page.url().includes('then=')) faults.push('the page asked for is forgotten at sign-in')
  await context.close()
  return faults
}

async function pagesKeepTheirContents() {
  const { page, context, take } = await openWindow()
  await signIn(page, 'jianguan')
  const faults = []
  const search = page.locator('.filters .search input')
  await visit(page, '/sources')
  await search.fill('水泥')
  await page.waitForURL(/q=/)
  await page.click('.side-menu >> text=今日总览')
  await settled(page)
  await page.click('.side-menu >> text=一源一档')
  if (await search.inputValue() !== '水泥') faults.push('the list forgot what was searched in it')
  await context.close()
  return [...faults, ...take()]
}

async function waitsForTheServer() {
  const { page, context } = await openWindow()
  await signIn(page, 'jianguan')
  await page.route('**/api/session', route => route.fulfill({ status: 503, json: { code: 'store-away', title: '暂时连不上数据库，请稍后刷新。' } }), { times: 1 })
  await page.goto(`${base}/orders?state=issued`)
  await page.locator('[role=alert]', { hasText: '连不上数据库' }).waitFor()
  await picture(page, 'server-away')
  await page.waitForSelector('header.top')
  const arrived = page.url()
  await context.close()
  return arrived.includes('/orders?state=issued') ? [] : [`came to ${arrived}`]
}

async function refusedBinding() {
  const { page, context } = await openWindow()
  await page.route('**/api/session/outside', route => (route.request().method() === 'POST'
    ? route.fulfill({ status: 401, json: { code: 'outside-unbound', title: '暂无绑定本系统的账号。' } })
    : route.continue()))
  await page.goto(`${base}/sign-in?outside=back`)
  await page.locator('.cards button', { hasText: 'jianguan' }).first().click()
  await page.click('button:has-text("登录并绑定")')
  await page.locator('[role=alert]', { hasText: '过期或用过' }).waitFor()
  const status = (await context.request.get(`${base}/api/tokens`)).status()
  await context.close()
  return status === 401 ? [] : ['he is signed in behind the refusal']
}

async function searchByInitials() {
  const { page, context, take } = await openWindow()
  await signIn(page, 'jianguan')
  await page.keyboard.press('Control+k')
  await page.waitForFunction(() => document.activeElement?.closest('.search-line'))
  // 九成: the demo city's waste incinerator.
  await page.keyboard.type('jc')
  await page.waitForSelector('.search-hits [aria-selected=true]:has-text("九成")')
  const faults = []
  await page.keyboard.press('Enter')
  await page.waitForFunction(() => location.pathname !== '/')
  await context.close()
  return [...faults, ...take()]
}

async function favouritesStay() {
  const { page, context, take } = await openWindow()
  await signIn(page, 'zhifa1')
  await page.getByRole('button', { name: '全部功能', exact: true }).click()
  await page.getByLabel('查找功能').fill('罚款')
  await page.getByRole('region', { name: '全部功能' }).getByRole('link', { name: '罚款缴纳' }).hover()
  await page.getByRole('button', { name: '常用：罚款缴纳' }).click()
  const favourite = page.getByRole('region', { name: '我的常用' }).getByRole('link', { name: '罚款缴纳' })
  await favourite.waitFor()
  await page.reload()
  await favourite.click()
  await page.waitForURL(/\/fines/)
  await context.close()
  return take()
}

async function listsShareAPage() {
  // The city starts without any problem, and a list without rows is only named.
  const lead = await openWindow()
  await signIn(lead.page, 'zhidui')
  const data = { source: 'superior', matter: '渣堆未苫盖', target: '河滩渣场', division: '611002' }
  const listed = await lead.page.request.post(`${base}/api/problems`, { headers: asPages, data })
  if (!listed.ok()) throw new Error(await listed.text())
  await lead.context.close()
  const { page, context, take } = await openWindow()
  await signIn(page, 'zhifa1')
  const entries = page.locator('.side-menu .entry')
  const faults = await entries.count() === 11 ? [] : [`the menu has ${await entries.count()} entries`]
  await entries.filter({ hasText: '案件办理' }).click()
  await page.locator('.section-links').getByRole('link', { name: '当场处罚和按日计罚' }).click()
  await page.locator('.further-lists').getByRole('link', { name: '按日连续处罚' }).click()
  await page.waitForURL(/\/daily-fines/)
  await entries.filter({ hasText: '整改复查' }).click()
  await page.getByRole('region', { name: '交办问题' }).waitFor()
  if (await page.locator('.page-tabs').count() > 0) faults.push('a list has opened a window tab')
  await page.getByRole('region', { name: '交办问题' }).locator('tbody a').first().click()
  await page.locator('.page-tabs .tab.front button').click()
  await page.waitForURL(/\/rechecks/)
  await context.close()
  return [...faults, ...take()]
}

/** By Tab alone one gets round a page of each kind and back, always seeing where one is; in the long campaign round every page. */
async function byKeyboard() {
  const { page, context } = await openWindow()
  await signIn(page, 'zhifa1')
  const faults = []
  const some = ['/', '/orders', '/readings', '/packets', '/cases', '/map']
  for (const path of (await menuOf(page)).filter(path => process.env.QINGJIAN_LONG || some.includes(path))) {
    await visit(page, path)
    // Header and menu are the same on every page, so only the first round goes through them.
    if (path !== '/') await page.locator('main').first().focus()
    const seen = new Set()
    let still = 0
    let before = ''
    for (let step = 0; step < (path === '/' ? 60 : 30); step++) {
      await page.keyboard.press('Tab')
      const at = await page.evaluate(() => {
        const one = document.activeElement
        if (!one || one === document.body) return { key: 'body', visible: true }
        const style = getComputedStyle(one)
        const around =
          one.closest('.el-radio-button')?.querySelector('.el-radio-button__inner')
          ?? one.closest('.el-input__wrapper, .el-select__wrapper, .el-textarea, .el-checkbox, .el-radio, .el-switch, .el-date-editor, .search-line')
          ?? one
        const shadow = getComputedStyle(around).boxShadow
        const outlined = each => each.outlineStyle !== 'none' && parseFloat(each.outlineWidth) > 0
        return {
          key: `${one.tagName} ${one.ariaLabel ?? ''} ${(one.innerText ?? '').slice(0, 30)} ${[...document.querySelectorAll('*')].indexOf(one)}`,
          html: (one.parentElement?.outerHTML ?? '').slice(0, 160),
          visible:
            outlined(style)
            || outlined(getComputedStyle(around))
            || shadow !== 'none'
            || getComputedStyle(around).borderColor !== getComputedStyle(document.body).borderColor,
        }
      })
      if (!at.visible) faults.push(`${path}: one cannot see the focus on ${at.key} in ${at.html}`)
      still = at.key === before ? still + 1 : 0
      if (still > 2) { faults.push(`${path}: the focus is caught at ${at.key}`); break }
      before = at.key
      seen.add(at.key)
    }
    if (seen.size < 5) faults.push(`${path}: only ${seen.size} places can be reached`)
  }
  await context.close()
  return [...new Set(faults)]
}

async function headersOfEveryPage() {
  const faults = []
  for (const path of ['/', '/sign-in', '/public/', '/api/session', '/openapi/v1.json']) {
    const { headers } = await fetch(base + path)
    const policy = headers.get('content-security-policy') ?? ''
    if (!policy.includes("default-src 'none'") || policy.includes('unsafe-')) faults.push(`${path}: policy is ${policy || 'absent'}`)
    if (headers.get('x-content-type-options') !== 'nosniff') faults.push(`${path}: nosniff is absent`)
    if (headers.get('server')) faults.push(`${path}: says what it runs on`)
  }
  return faults
}

walk('a page that is opened while the database is away says so, and comes by itself', waitsForTheServer)
walk('a wrong password is refused in words', wrongPassword)
walk('who is refused the binding of his identity is not signed in', refusedBinding)
walk('a demo card fills the form, and signing out ends it', demoCardFills)
walk('a list keeps its contents while another page is in front', pagesKeepTheirContents)
walk('a function is found by its usual name, and stays a favourite', favouritesStay)
walk('the lists that answer one question share a page, and only a file opens a window tab', listsShareAPage)
walk('search by pinyin initials opens what was found', searchByInitials)
walk('the keyboard alone goes round the pages', byKeyboard)
walk('every answer carries the content policy', headersOfEveryPage)
