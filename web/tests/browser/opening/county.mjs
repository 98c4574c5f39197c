// A county branch of five without loggers opens an empty installation through the pages alone. All names and codes are invented.
import { fill, picture, press } from '../hands.mjs'
import { settled } from '../house.mjs'
import { expectText } from '../stations.mjs'
import { answerQuestions, confirmColumns, setUp, signInFirst, takeSlips } from './people.mjs'
import { lastDay, table } from './sheets.mjs'

/** The legal reviewer is the administrator too. The deputy only votes, and has no account. */
export const staff = { head: '程国华', lead: '汪立新', first: '吕晓峰', second: '方婷', keeper: '江雪', deputy: '胡建平' }
export const county = { name: '旌德县', code: '341825', prefix: '宣旌德环', longitude: 118.54, latitude: 30.29 }

const roster = table('旌德分局花名册.csv', [
  '旌德分局人员花名册,,,,,',
  '序号,姓名,职务,执法证编号,有效期,法律职业资格证号',
  `1,${staff.head},分局长,,,`,
  `2,${staff.lead},大队长,12180115001,${lastDay},`,
  `3,${staff.first},执法员,12180115002,${lastDay},`,
  `4,${staff.second},执法员,12180115003,${lastDay},`,
  `5,${staff.keeper},法制员,,,A20153418000123`,
])

const trades = ['家具制造', '砖瓦', '汽修', '污水处理', '商砼', '养猪', '加油站', '石材加工', '食品加工', '塑料制品', '印刷', '医院']
const townships = ['旌阳镇', '蔡家桥镇', '三溪镇', '庙首镇', '白地镇', '俞村镇', '经济开发区']
const firms = table('旌德县监管企业名单.csv', [
  '旌德县监管企业名单,,,,,,',
  '序号,企业名称,乡镇,行业,排污许可管理类别,地址,法定代表人',
  ...Array.from({ length: 300 }, (_, at) => {
    const [trade, township] = [trades[at % trades.length], townships[at % townships.length]]
    return `${at + 1},旌德示例${at + 1}号${trade}有限公司,${township},${trade},${at % 5 ? '登记管理' : '简化管理'},${township}示例路${at + 1}号,王示例`
  }),
])

/** Adds what a person does in the windows of a context to `counts`: each click, each chosen file as one more, and each field once. */
export async function countWork(context, counts) {
  await context.exposeFunction('counted', kind => { counts[kind]++ })
  await context.addInitScript(() => {
    const seen = new WeakSet()
    // The strokes of a signature are no clicks.
    addEventListener('pointerdown', ({ target }) => void (target.matches('canvas') || window.counted('clicks')), true)
    addEventListener('input', ({ target }) => {
      if (target.matches('[type=file]')) return void window.counted('clicks')
      if (!target.matches('textarea, input:not([type=checkbox], [type=radio])') || seen.has(target)) return
      seen.add(target)
      void window.counted('fields')
    }, true)
  })
}

/**
 * The people of the county at their windows, for `openLine`. The administrator comes in by the one-time link, the others with their slips.
 * @param origin Gives the address of the installation.
 * @param link Gives the path of the one-time link.
 */
export function countyDoor(origin, link) {
  const slips = new Map()
  return {
    origin,
    slips,
    async enter(page, name) {
      await answerQuestions(page)
      if (name === staff.keeper) return setUp(page, origin() + await link(), { name, account: 'jiangxue', smallOffice: true, noLoggers: true })
      await page.goto(`${origin()}/sign-in`)
      await signInFirst(page, slips.get(name))
    },
  }
}

/**
 * The administrator registers the branch and its people. The head of the team then signs in, as he has to for the first order anyway, and brings
 * the firms. Nobody else has signed in, and the administrator's post of 法制审核 waits for the head.
 */
export async function openCounty(desk, { slips }) {
  const page = await desk(staff.keeper)
  await press(page, '登记机关')
  await page.fill('#home-division', '旌德')
  await page.getByRole('option', { name: /旌德县$/ }).click()
  await fill(page, '地址', '旌德县旌阳镇示例路8号')
  await fill(page, '电话', '0563-0000001')
  await fill(page, '管辖法院', '旌德县人民法院')
  await fill(page, '缴款银行', '示例银行旌德支行')
  await picture(page, 'county/01-agency')
  await press(page, '保存')
  await press(page, '已核对，从下一号续编')

  await page.getByRole('button', { name: '上传人员名单' }).waitFor()
  await page.locator('main input[type=file]').setInputFiles(roster)
  await confirmColumns(page, page.getByRole('button', { name: '导入 5 人并开通账号' }))
  await picture(page, 'county/02-roster')
  await page.getByRole('button', { name: `由${staff.lead}担任` }).click()
  await expectText(page, '能办一般案件')
  await picture(page, 'county/03-roster-mended')
  await press(page, '导入 5 人并开通账号')
  for (const [name, slip] of await takeSlips(page)) slips.set(name, slip)

  const lead = await desk(staff.lead)
  await picture(lead, 'county/04-lead')
  await lead.locator('main a[href="/opening"]').first().click()
  await expectText(lead, '能办一般案件', '待局领导批准', '集体讨论还缺一人')
  await picture(lead, 'county/05-guide')
  await lead.getByRole('link', { name: '尚无企业名单' }).click()
  await lead.locator('.import input[type=file]').setInputFiles(firms)
  await confirmColumns(lead, lead.getByRole('region', { name: '检查结果' }))
  await picture(lead, 'county/06-firms')
  await lead.getByRole('button', { name: /种暂时留空$/ }).click()
  await press(lead, '导入 300 行')
  await lead.locator('.check h2', { hasText: '已导入 300 行' }).waitFor()
  await settled(lead)
}

/** The head approves the administrator's post of 法制审核. Only a case with a legal review or a hearing needs it. */
export async function approveOwnPost(desk) {
  const page = await desk(staff.head)
  await page.getByRole('link', { name: /担任法制审核/ }).first().click()
  await expectText(page, '1 个岗位待您批准')
  await picture(page, 'county/07-approve')
  await press(page, '批准')
  await expectText(page, '本局允许管理员兼任')
}
