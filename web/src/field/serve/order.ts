import type { Schemas } from '@/api/served'
import { partyWords, type PartyForm } from '@/features/cases/ordinary/party'
import { isWrongCode } from '@/ui/creditCode'
import { dateText, DAY, isoText, minuteText, paperDate, toMillis } from '@/ui/format'
import { isMistyped } from '../notebook/lacks'
import { ended } from '../notebook/sentences'
import type { MadeOrder } from './delivery'

export type Wording = Schemas['OrderWordingContent']
export type Ground = Schemas['OrderWordingGround']

/** What the officer enters. An empty `mendBy` means 立即. An empty `number` is assigned by the server, or else built from the current minute and the officer's
 * certificate number. */
export interface Draft {
  form: PartyForm | null, name: string, creditCode: string, representative: string, idNumber: string, address: string
  acts: { key: string, facts: string }[], demand: string, mendBy: string, number: string
}

/** The facts from the sealed record. The officer who writes the record comes first in `crew`. */
export interface Visited {
  notebookId: string, agency: string, crew: { name: string, certificate: string }[], startedAt: string, place: string, evidence: string[]
}

export const numerals = '一二三四五六七八九十'
export const issuerOf = ({ issuers }: Wording, agency: string) => issuers.length === 1 ? issuers[0] : issuers.find(one => one.name === agency)

/** The grounds in force on a day for a kind of party. Grounds that stop production are excluded: that needs a case, where a head decides. */
export const holding = ({ grounds }: Wording, form: PartyForm | null, day: string) =>
  grounds.filter(one => (!one.until || one.until >= day) && (!form || one.forms.includes(form)) && !one.stop?.includes('生产'))

/** The grounds that match the typed words; with nothing typed, those that the checklist or the record's text suggests. Nothing is ever chosen for the
 * officer. */
export function offered(grounds: Ground[], typed: string, codes: string[], facts: string) {
  const terms = typed.split(/\s+/).filter(Boolean)
  const matchLength = (one: Ground, text: string) => one.words.filter(word => word.split(' ').every(part => text.includes(part))).join('').length
  const weight = (one: Ground) => terms.length === 0 ? (codes.includes(one.code) ? 100 : 0) + matchLength(one, facts)
    : (terms.every(term => [one.name, one.penalty, ...one.words].some(text => text.includes(term))) ? 100 : 0) + matchLength(one, typed)
  return grounds.map(one => ({ one, weight: weight(one) })).filter(each => each.weight > 0).sort((a, b) => b.weight - a.weight).map(each => each.one)
}

/** Splits the record's findings into sentences. The officer chooses the sentences for each violation, because its article covers no others. */
export const sentencesOf = (facts: string) =>
  [...new Set((facts.match(/(?:“[^”]*”|（[^）]*）|[^。！？\n])+[。！？]?/g) ?? []).map(one => one.trim()).filter(Boolean).map(one => ended(one)))]

/** Adds a sentence to the facts, or removes it if they already contain it. */
export const toggled = (facts: string, sentence: string) => facts.includes(sentence) ? facts.replace(sentence, '') : (facts && ended(facts)) + sentence

/** Extracts what the record's 现场措施 have already ordered, as the demand of the order. */
export const demandOf = (measures: string) =>
  sentencesOf(measures).flatMap(one => /^(?:现场|当场)?责令(?:当事人|被检查人|其)?(.+?)(?:[，,；;](?:建议|拟).*)?$/.exec(one)?.slice(1) ?? [])
    .map(one => ended(one.replace(/^立即/, ''))).join('')

const leadKey = (lead: string) => lead.normalize('NFKC').replace(/\s/g, '').replace(/字$/, '')

/** Whether a typed number belongs to a series that the server numbers, however its brackets are written. The phone cannot know which numbers are free. */
function isOfSeries(number: string, { issuers }: Wording) {
  const lead = /^(.+?)[〔【[(<]?\s*20\d\d/.exec(number.normalize('NFKC'))?.[1]
  // A wording stored by an earlier version of the app lists no series.
  const leads = issuers.flatMap((one: { prefix: string, leads?: string[] }) => one.leads ?? [`${one.prefix}责改`])
  return !!lead && leads.some(one => leadKey(one) === leadKey(lead))
}

/** The first thing that the order lacks (按日办法 art 9). */
export function lackOf(draft: Draft, wording: Wording, day: string) {
  if (!draft.form) return '请选择当事人类别。'
  const [words, grounds] = [partyWords[draft.form], holding(wording, draft.form, day)]
  return [
    !draft.name && draft.form !== 'individualBusiness' && `请填写当事人的${words.name}。`,
    draft.form === 'naturalPerson' && /(公司|合作社|.{4}[厂场店站部坊点])$/.test(draft.name) && '所填内容疑似不是自然人姓名。如无营业执照，请填写实际经营者的姓名。',
    !!words.representative && !draft.representative && `请填写${words.representative}。`,
    draft.form !== 'naturalPerson' && isWrongCode(draft.creditCode) && '统一社会信用代码不正确，请对照营业执照核对。',
    ['naturalPerson', 'individualBusiness'].includes(draft.form) && isMistyped(draft.idNumber) && '身份证号码校验不对，请对照证件核对。',
    !draft.address && `请填写${words.address}。`,
    draft.acts.length === 0 && '请选择违法行为。',
    draft.acts.some(act => grounds.every(one => one.key !== act.key)) && '所选的条款今日不适用，或不适用于该类当事人，请移除后重新选择。',
    draft.acts.some(act => !act.facts) && '请点选或填写每项违法行为的事实。',
    !draft.demand && '请填写改正内容。',
    /停产整[治顿]|停业整[治顿]|限制生产|责令(停产|停业|关闭)/.test(draft.demand) && '停产、限产和关闭须立案后由局领导决定，不能当场责令。请仅填写改正事项。',
    draft.demand.length > 1000 && '改正内容不超过 1000 字。',
    [draft.name, draft.representative, draft.number].some(text => text.length > 100) && '名称、姓名和文号均不得超过 100 字。',
    isOfSeries(draft.number, wording) && '本局的文号由系统生成，手工填写会造成重号。请清空“文号”，再将系统生成的文号填写在纸质文书上。',
    !!draft.mendBy && (draft.mendBy < day || !(toMillis(draft.mendBy) <= toMillis(day) + 366 * DAY)) && '改正期限应在今日起一年以内。',
  ].find(Boolean) || undefined
}

/** Warnings about entries that are usually mistakes, but may be intended. */
export const doubtsOf = ({ acts, demand }: Draft) => [
  ...new Set(acts.map(act => act.facts)).size < acts.length ? ['两项违法行为引用了同一段事实，是否确认无误？'] : [],
  ...(/停产|停业|限产|停止(生产|经营)|关停|取缔|查封|扣押|罚款/.exec(demand) ?? []).slice(0, 1)
    .map(word => `改正内容中有“${word}”。处罚和强制措施不能当场责令。如确无此意，是否继续生成？`),
]

function partyLines(draft: Draft, name: string, isPerson: boolean) {
  const [words, isTrader] = [partyWords[draft.form!], draft.form === 'individualBusiness']
  return [
    `当事人${isPerson ? '姓名' : '名称'}：${name}`,
    isTrader && '类型：个体工商户',
    draft.form !== 'naturalPerson' && !!draft.creditCode && `统一社会信用代码：${draft.creditCode}`,
    !isPerson && `${words.representative}：${draft.representative}`,
    (isPerson || isTrader) && !!draft.idNumber && `${isPerson ? '' : '经营者'}身份证件号码：${draft.idNumber}`,
    `${words.address}：${draft.address}`,
  ].filter(line => line !== false)
}

/** Builds the order from a complete draft, word for word as the party receives it and the server files it. */
export function orderOf(id: string, draft: Draft, visit: Visited, wording: Wording, at: number): MadeOrder {
  const [issuer, day, name] = [issuerOf(wording, visit.agency)!, dateText(at), draft.name || draft.representative]
  const isPerson = draft.form === 'naturalPerson' || (draft.form === 'individualBusiness' && name === draft.representative)
  const [you, mendBy, demand] = [isPerson ? '你' : '你单位', draft.mendBy || day, ended(draft.demand)]
  const grounds = draft.acts.map(act => wording.grounds.find(one => one.key === act.key)!)
  const itemLabel = (index: number) => grounds.length > 1 ? `第（${numerals[index]}）项` : ''
  const each = (of: (one: Ground) => string | null) => [...new Set(grounds.flatMap(one => of(one) ?? []))]
  const stops = grounds.flatMap((one, index) => one.stop ? `${itemLabel(index) && `就${itemLabel(index)}行为`}立即${one.stop}，` : []).join('')
  const defianceTexts = each(one => one.defied)
  const term = `${stops && `${stops}并`}${mendBy === day ? '立即' : `于${paperDate(mendBy)}前`}`
  const isLongTerm = toMillis(mendBy) - toMillis(day) >= wording.recheckDays * DAY
  const lines = (kind: string, ...texts: string[]) => texts.map(text => ({ kind, text }))
  const digits = minuteText(at).replace(/\D/g, '')
  return {
    id, notebookId: visit.notebookId, madeAt: isoText(at), partyName: name, keys: grounds.map(one => one.key), demand, mendBy,
    number: draft.number || `${issuer.prefix}现责改〔${digits.slice(0, 4)}〕${digits.slice(4)}-${visit.crew[0]!.certificate.slice(-4)}号`,
    cause: each(one => one.name).join('；'),
    lines: [
      ...lines('flush', ...partyLines(draft, name, isPerson)),
      ...lines('heading', '一、违法事实和证据'),
      ...lines('text',
        `${paperDate(visit.startedAt)}，我局执法人员${visit.crew.map(one => `${one.name}（执法证号：${one.certificate}）`).join('、')}`
        + `在${visit.place}进行现场检查，发现${you}有下列违法行为：`,
        ...draft.acts.map((act, index) => itemLabel(index).slice(1, -1) + ended(act.facts)),
        '以上事实，有我局在这次检查中取得的下列证据证明：',
        ...visit.evidence.map((text, index) => `${index + 1}．${ended(text)}`)),
      ...lines('heading', '二、责令改正的依据和内容'),
      ...lines('text',
        ...new Set(grounds.flatMap((one, index) => one.paragraphs.map(text => text.replace(/^上述/, `上述${itemLabel(index)}`)))),
        `依据${[...each(one => one.penalty), wording.power].join('、')}的规定，现责令${you}${term}完成以下改正：`,
        demand,
        '本决定不是行政处罚。是否给予行政处罚，由我局另行依法决定。',
        `我局将在本决定书送达之日起${wording.recheck}内对改正情况进行复查${isLongTerm ? '，改正期限届满后再行核查' : ''}。`
        + (defianceTexts.length === 1 ? defianceTexts[0]! : grounds.map((one, index) => `${itemLabel(index)}行为${one.defied}`).join(''))),
      ...lines('heading', '三、救济途径和期限'),
      ...lines('text', issuer.remedies, `联系人：${visit.crew.map(one => one.name).join('、')}`
        + (issuer.phone && `\u3000联系电话：${issuer.phone}`) + (issuer.address && `\n地址：${issuer.address}`)),
    ],
  }
}
