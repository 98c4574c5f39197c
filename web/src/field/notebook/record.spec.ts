import { describe, expect, it } from 'vitest'
import { beginSample } from '@/features/matters/samples/sampling'
import type { FormDefinition, FormQuestion } from '@/ui/answers'
import { readCode } from '../scan/codes'
import type { Job } from '../tasks/pack'
import { headline } from '../tasks/sights'
import { gauged, gaugeText } from './gauge'
import { isMistyped, lacksOf } from './lacks'
import { contactNamed, readNotes, type Measurement, type Note, type Said } from './notes'
import { drafted, marked, recaptioned, signersText } from './sentences'
import { sheetOf, type Source } from './sheet'

const at = '2026-11-23T06:32:00.000Z'
const bound = { lower: null, upper: 400, period: '小时均值', byHour: true, source: 'GB 4915-2013' }
const crew = ['秦雪峰', '陶雨桐'].map(name => ({ personId: name, name, certificate: '陕01', unit: '支队' }))
const withHours = (hours: (number | null)[], limit = bound) => ({
  crew, known: {}, look: { over: [], problems: [], visits: [], complaints: [], steps: [], doubts: [] },
  outlets: [{ id: 'kiln', name: '窑尾', referenceOxygen: 10, from: at, factors: [{ code: 'a21002', name: '氮氧化物', unit: 'mg/m3', bound: limit, hours }] }],
}) as unknown as Job
const job = withHours([])
const question = (id: string, more: Partial<FormQuestion>): FormQuestion =>
  ({ id, group: '', question: `${id}是否正常`, how: '', evidence: [], answerType: 'yes_no_na', violationCodes: ['V022'], evidenceOnNo: true, key: true,
    ...more }) as FormQuestion
const form: FormDefinition = {
  id: 'CK', title: '清单', version: '1', industries: [],
  items: [
    question('脱硝', { says: { part: 'treatment', yes: '脱硝设施正在运行。', no: '脱硝设施没有运行。', value: null } }),
    question('氨水', { shownWhen: { item: '脱硝', answers: ['yes'] }, key: false }),
  ],
}
const measured = (value: string, oxygen: string | null, calibratedUntil: string | null = '2026-11-23'): Measurement => ({
  point: '窑尾', item: '氮氧化物', value, unit: 'mg/m3', method: '烟气分析仪', at,
  gauging: { itemId: null, outletId: 'kiln', factor: 'a21002', oxygen, instrument: '烟气分析仪', calibratedUntil },
})
const photo = (fileId: string, itemId: string | null): Said[] => [
  { exhibit: { fileId, medium: 'photo', name: 'a.jpg', size: 1, parts: 1, sha256: fileId.repeat(64), itemId, madeAt: at, whole: true } },
  { caption: { fileId, subject: '喷枪', proves: '阀门关着', place: '', left: false } },
]
const source = (...said: Said[]): Source => ({
  id: 'book', form, colleague: crew[1]!, setting: { job, recordTitle: '笔录', publicAddress: '', cards: [] },
  visit: readNotes(said.map((one, n): Note => ({ n: n + 1, prev: '', at, clock: { device: at, offset: 0 }, fix: null, ...one }))),
})
const whole: Said[] = [
  { colleague: { code: 'QJ:V', fileId: null } },
  {
    write: {
      place: '厂区', partyName: '水泥厂', siteContact: '王川', siteContactDuty: '厂长', certificateShownAt: at, rightsReadAt: at, withdrawalOfferedAt: at,
      partyConfirmed: true, found: true, production: '生产。', permits: '有证。', treatment: '停运。', measures: '责令改正。',
      drafted: { production: '', permits: '', treatment: '', measures: '' },
    },
  },
  { answer: { itemId: '脱硝', answer: 'no', note: '阀门关着' } },
  ...photo('a', '脱硝'),
]
const signed: Said = { signed: { role: 'party', personId: null, name: '王川', sheet: '', fileId: 's', strokes: [], reason: null, witness: null, code: null } }

describe('a value measured on site', () => {
  it.each([['506', '9.1', 467.7311, true], ['４００', '１０', 400, false], ['400.01', '10', 400.01, true], ['506', '', undefined, false],
    ['506', '21', undefined, false]])(
    '%s at %s %% oxygen counts as %s', (value, oxygen, held, over) => expect(gauged(job, measured(value, oxygen))).toMatchObject({ held, over }))

  it('is marked from the day after its instrument lapsed, and when nobody knows', () => {
    expect(gaugeText(job, measured('506', '9.1'))).not.toContain('仅供参考')
    expect(gaugeText(job, measured('506', '9.1', '2026-11-22'))).toContain('2026年11月22日到期')
    expect(gaugeText(job, measured('506', '9.1', null))).toContain('未登记')
  })
})

describe('a record with a sample', () => {
  const sample = beginSample('W270105-01', at, undefined, { siteContact: '王川', siteContactDuty: '厂长' }, {
    outlets: [{ id: 'main', enterpriseId: 'firm', name: 'DW001 总排口', element: 'water', factors: ['总铬'] }], factors: [], noiseZones: [],
    preservations: [],
    methods: [{ id: 'grab', name: '即时采样', element: 'water', standard: null, samples: 1, words: [] }],
  })
  const samples = [{ ...sample, seal: 'F7', factors: '总铬' }]
  const listLacks = (write: Said['write']) => lacksOf(source(...whole, { write: { samples, ...write } }), Date.parse(at)).map(one => one.text)

  it('takes place, way and attendance from what the phone knows, and waits for the result', () => {
    const { content, parts } = sheetOf(source(...whole, { write: { samples, found: null, awaitsResults: true } }), at)
    expect(content.violation).toBe('已采样送检，是否超标待监测结果确定。')
    expect(parts.flatMap(part => part.paragraphs).join()).toMatch(/DW001 总排口.*样品编号W270105-01.*即时采样，1个样品，王川（厂长）在场。/)
    expect(listLacks({ found: null, awaitsResults: true })).toEqual([])
  })

  it('cannot say that nothing was found, name a bottle twice, or wait without a sample', () => {
    expect(listLacks({ found: false })).toEqual(['样品暂无结果，不能认定未发现违法行为'])
    expect(listLacks({ samples: [...samples, { ...samples[0]!, bottle: 'w27010501' }] })).toEqual(['两个样品的编号相同'])
    expect(listLacks({ samples: [], found: null, awaitsResults: true })).toEqual(['未登记样品，请重新选择是否发现违法行为'])
  })

  it('cannot say that nothing was found beside a noise level that is not shown to be within its limit', () => {
    const measurements = [{ point: '东厂界', item: '等效声级', value: '68.4', unit: 'dB(A)', method: '声级计', at }]
    expect(listLacks({ samples: [], measurements, found: false })).toEqual(['有读数高于限值或尚未判定，不能认定未发现违法行为'])
    expect(listLacks({ samples: [], measurements, found: null, awaitsResults: true })).toEqual([])
  })
})

describe('the sentences of a record', () => {
  it('say after 是 that nothing was found, and after 否 what the officer wrote, whatever sentences the checklist has', () => {
    expect(drafted(job, form, source({ answer: { itemId: '脱硝', answer: 'yes', note: '' } }).visit).treatment).toBe('所附清单的1项，未发现问题。')
    expect(drafted(job, form, source(...whole).visit).violation).toBe('阀门关着。')
    expect(drafted(job, { ...form, items: [question('脱硝', {})] }, source(...whole).visit).violation).toBe('阀门关着。')
  })

  it('list each question once, under what the officer said of it, and none that he left open', () => {
    const items = ['脱硝', '除尘', '脱硫', '旁路', '矿山', '道路'].map(id => question(id, { group: '废气' }))
    const answers = [['除尘', 'yes', false], ['脱硫', 'yes', true], ['旁路', 'yes', true], ['矿山', 'na', false]] as const
    const said = [...whole, ...answers.map(([itemId, answer, together]) => ({ answer: { itemId, answer, together, note: '' } }))]
    const annex = (...more: Said[]) => sheetOf({ ...source(...said, ...more), form: { ...form, items } }, at).parts[8]!.paragraphs
    expect(annex()).toEqual(['【废气】答为“否”的：脱硝是否正常。答为“是”的：除尘是否正常。未发现问题的：脱硫是否正常；旁路是否正常。不适用的：矿山是否正常。'])
    expect(annex({ write: { violation: '改写', drafted: { violation: '阀门关着。' } } })[0]).toContain('脱硝是否正常：否。阀门关着。')
  })

  it('do not deny the sampling that an answer tells of', () => {
    const says = { part: 'sampling', yes: null, no: null, value: '采样情况：{}。' } as const
    const sampled = { ...form, items: [question('采样', { answerType: 'text', evidence: ['sample'], says })] }
    expect(drafted(job, sampled, source(...whole).visit).sampling).toContain('未采样')
    expect(drafted(job, sampled, source({ answer: { itemId: '采样', answer: '监测站已采样', note: '' } }).visit).sampling).toBe('采样情况：监测站已采样。本笔录未登记样品。未拍摄。')
  })

  it('do not read an answer that another hides', () => {
    expect(drafted(job, form, source({ answer: { itemId: '氨水', answer: 'no', note: '没有氨水' } }, ...whole).visit).violation).not.toContain('氨水')
  })

  it('keep what was seen when the officers find no violation', () => {
    expect(drafted(job, form, source(...whole, { write: { found: false } }).visit)).toMatchObject({ violation: '未发现违法行为。', other: '阀门关着。' })
  })

  it('show which are the officer\'s own', () => {
    expect(marked('泵停了。人手不足。', '泵停了。').map(one => one.own)).toEqual([false, true])
  })
})

describe('a record', () => {
  it('lacks nothing when each step was taken, and says all of its content', () => {
    expect(lacksOf(source(...whole), Date.parse(at))).toEqual([])
    const text = sheetOf(source(...whole), at).parts.flatMap(part => [part.title, ...part.paragraphs]).join('\n')
    for (const words of ['2026年11月23日14时32分，询问是否申请回避', '五、违法情况\n阀门关着', '附二、照片和录像目录\n1．照片：喷枪']) expect(text).toContain(words)
    const shownBefore = source(...whole, { write: { certificateShownAt: new Date(Date.parse(at) - 60_000).toISOString() } })
    expect(sheetOf(shownBefore, at).parts.flatMap(part => part.paragraphs).join()).not.toContain('两名检查人到场')
  })

  it.each<[Said, string]>([
    [{ write: { withdrawalOfferedAt: null } }, '回避'], [{ write: { certificateShownAt: null } }, '证件'], [{ colleague: { code: null, fileId: 'none' } }, '陶雨桐'],
    [{ caption: { fileId: 'a', subject: '', proves: '', place: '', left: true } }, '拍照'], [{ write: { siteContactIdentity: '110105194912310021' } }, '身份证号码'],
    [{ write: { violation: '改写', drafted: { production: '', permits: '', treatment: '', measures: '', violation: '以前的' } } }, '重新核对'],
  ])('cannot be read after %j', (said, words) => expect(lacksOf(source(...whole, said), Date.parse(at)).map(one => one.text).join()).toContain(words))

  it('lets no photo prove an answer that was taken back', () => {
    const own = source(...whole).visit.exhibits[0]!
    const [no, yes] = ['no', 'yes'].map(answer => ({ itemId: '脱硝', answer, note: '泵停了' }))
    expect(recaptioned(form.items[0]!, { ...own, proves: '泵停了。' }, no, yes)).toMatchObject({ subject: '喷枪', proves: '“脱硝是否正常”一项的现场情况' })
    expect(recaptioned(form.items[0]!, { ...own, proves: '泵停了。' }, no, no)).toBeUndefined()
    expect(recaptioned(form.items[0]!, own, no, yes)).toBeUndefined()
  })

  it('gives nobody the telephone of another', () => {
    const known = { siteContact: '柏国', siteContactPhone: '13900000052' }
    expect(contactNamed('王川', known, known).siteContactPhone).toBe('')
    expect(contactNamed('柏国', known, known)).toEqual(known)
    expect(contactNamed('王川', known, { ...known, siteContact: '' }).siteContactPhone).toBe(known.siteContactPhone)
    expect(contactNamed('王川', { siteContactPhone: '13800000001' }, known).siteContactPhone).toBe('13800000001')
  })

  it('names who wrote it', () =>
    expect(sheetOf(source(...whole), at).head.flat()).toContainEqual({ label: '记录人', value: '秦雪峰（执法证号：陕01）' }))

  it('counts each signer once, and no refusal among them', () => {
    const officers = crew.map(({ personId, name }): Said => ({ signed: { ...signed.signed!, role: 'officer', personId, name } }))
    const refusal: Said = { signed: { ...signed.signed!, fileId: null, reason: '称须请示', witness: '张某' } }
    expect(signersText(source(...whole, ...officers, signed, signed).visit)).toBe('3 人签字')
    expect(signersText(source(...whole, ...officers, refusal).visit)).toBe('2 人签字，1 人拒签')
  })

  it('loses its signatures with any change, but not with the film of a refusal', () => {
    expect(source(...whole, { read: '{}' }, signed, ...photo('b', 'refusal')).visit.signatures).toHaveLength(1)
    for (const change of [{ write: { other: '又' } }, photo('b', null)[0]!, { tally: 'QJ:V' }])
      expect(source(...whole, { read: '{}' }, signed, change).visit).toMatchObject({ sheet: undefined, signatures: [] })
  })

  it('whose arrival lies in the future begins again at the door', () => {
    expect(lacksOf(source(...whole), Date.parse(at) - 3_600_000).map(one => one.text).join()).toContain('晚于当前时间')
    expect(source(...whole, { arrival: { form: null } }).visit.colleague).toBeUndefined()
  })

  it('takes a right identity number and other papers', () => expect(['11010519491231002X', 'E1234567'].map(isMistyped)).toEqual([false, false]))
})

describe('the sentence about a site', () => {
  it.each([[[401, 400, null], '有 1 个小时'], [[400], '无异常'], [[null], '无有效的自动监测数据']])('after %j says %s', (hours, words) =>
    expect(headline(withHours(hours))).toContain(words))

  it('is not quiet when a clue sent the officers', () =>
    expect(headline({ ...withHours([400]), facts: '', cause: { words: '桥下氨氮溯源指向该单位', pictures: [], details: null } })).toBe('桥下氨氮溯源指向该单位'))

  it('is not quiet against a doubt about the data', () => {
    const [site, doubt] = [withHours([400]), { title: '执行报告的排放量低于实测', text: '少49吨', path: '/permits/1', details: null }]
    expect(headline({ ...site, look: { ...site.look!, doubts: [doubt, doubt] } })).toBe('执行报告的排放量低于实测，另有 1 个数据疑点')
  })

  it('is not quiet while an earlier problem is open, even within its deadline', () => {
    const [site, problem] = [withHours([400]), { matter: '危废未贴标签', demand: '', by: '2999-01-01', state: '整改中' }]
    expect(headline({ ...site, look: { ...site.look!, problems: [problem] } })).toBe('此前发现的 1 个问题尚未销号')
  })

  it('under a limit of days says what the house judged, and is not quiet about high hours', () => {
    const site = withHours([900], { ...bound, byHour: false })
    expect(headline(site)).toContain('高于日均值限值')
    expect(headline({ ...site, look: { ...site.look!, over: [{ day: '2026-11-22', state: 'over', say: '' }] } })).toContain('有 1 天超出限值')
  })
})

it.each([
  ['QJ:E:A-7:2027-03-01:烟气:分析仪', { kind: 'instrument', calibratedUntil: '2027-03-01', name: '烟气:分析仪' }],
  [`https://example.gov.cn/public/equipment/${'a'.repeat(32)}?n=%E5%95%86-07`, { kind: 'instrument', number: '商-07', archive: 'a'.repeat(32) }],
  ['https://example.gov.cn/public/sources/ab12', { kind: 'enterprise', id: 'ab12' }],
  ['统一社会信用代码：91610000MA6TEST01X；名称', { kind: 'other' }],
  ['统一社会信用代码：91610000MA6TX4Y01X；名称', { kind: 'enterprise', creditCode: '91610000MA6TX4Y01X' }],
  ['/public/paper?d=ab', { kind: 'page', path: '/public/paper?d=ab' }],
  ['https://example.gov.cn/public/paper?d=ab', { kind: 'page', path: '/public/paper?d=ab' }],
  ['QJ:S:task:short', { kind: 'other' }],
])('the scanner reads %s', (text, code) => expect(readCode(text)).toMatchObject(code))
