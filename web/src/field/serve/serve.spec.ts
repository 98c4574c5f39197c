import { describe, expect, it } from 'vitest'
import { toMillis } from '@/ui/format'
import { demandOf, doubtsOf, lackOf, offered, orderOf, sentencesOf, toggled, type Draft, type Ground, type Visited, type Wording } from './order'
import { capacities, gistOf, lackOf as lackAtDoor, signersOf, type Signing } from './signing'

const ground = (key: string, more: Partial<Ground>): Ground => ({
  key, code: key, name: key, words: [], forms: ['legalPerson', 'individualBusiness', 'naturalPerson'], until: null, duty: '《甲法》第一条', penalty: '《甲法》第九条',
  paragraphs: ['上述行为违反了《甲法》第一条的规定。'], stop: null, defied: '拒不改正的，我局将依法处理。', ...more,
})
const wording: Wording = {
  issuers: [{ name: '演示市生态环境局', prefix: '演环', address: '环城路1号', phone: '12345', remedies: '如不服本决定……', leads: ['演环责改', '演环（商州）罚字'] }],
  grounds: [
    ground('ledger', { words: ['危废 台账'] }), ground('repealed', { until: '2026-08-14' }),
    ground('discharge', { stop: '停止违法行为', penalty: '《乙法》第八条', defied: '拒不改正的，依法可以按日连续处罚。', forms: ['legalPerson'] }),
  ],
  power: '《行政处罚法》第二十八条第一款', recheckDays: 30, recheck: '三十日',
}
const visit: Visited = {
  notebookId: 'n', agency: '演示市生态环境局', startedAt: '2026-12-31T15:00:00Z', place: '桥北院内', evidence: ['笔录'],
  crew: [{ name: '陶雨桐', certificate: '27100012' }, { name: '柏志强', certificate: '27100013' }],
}
const draft: Draft = {
  form: 'legalPerson', name: '顺达公司', creditCode: '', representative: '丁大山', idNumber: '', address: '桥北', acts: [{ key: 'ledger', facts: '无台账' }],
  demand: '建立台账', mendBy: '', number: '',
}
const made = (change: Partial<Draft>) => orderOf('o', { ...draft, ...change }, visit, wording, toMillis('2026-12-31T16:05:00Z'))
const text = (change: Partial<Draft>) => made(change).lines.map(line => line.text).join('\n')

describe('an order to rectify', () => {
  it('is dated and numbered by Beijing time', () => {
    expect(made({})).toMatchObject({ number: '演环现责改〔2027〕01010005-0012号', mendBy: '2027-01-01' })
    expect(text({})).toContain('2026年12月31日，我局执法人员')
    const lines = made({}).lines.map(line => ({ ...line, fields: null, fileId: null, cells: null }))
    expect(gistOf({ title: '', number: '', agency: '', lines, head: null, margins: null })).toBe('现责令你单位立即完成以下改正：建立台账。')
  })

  it('takes no typed number of a series that the server counts', () => {
    const lack = (number: string) => lackOf({ ...draft, number }, wording, '2027-01-01')
    for (const number of ['演环责改〔2027〕5号', '演环责改字[2027]第005号', '演环责改（２０２７）5', '演环责改 2027 5号', '演环(商州)罚【2027】1号'])
      expect(lack(number)).toContain('手工填写会造成重号')
    expect(['', 'No.0020271', '演环现改〔2027〕5号'].map(lack)).toEqual([undefined, undefined, undefined])
  })

  it('names a trader without a trade name by his own', () => {
    expect(text({ form: 'individualBusiness', name: '' })).toMatch(/^当事人姓名：丁大山\n类型：个体工商户[^]*现责令你立即/)
  })

  it('prints no number that nobody entered', () => expect(text({ form: 'individualBusiness' })).not.toMatch(/信用代码|证件号码/))

  it('takes the findings of the record sentence by sentence', () => {
    expect(sentencesOf('除尘器未运行。测得 5.1（未检定。仅供参考）。\n石料未覆盖')).toEqual(['除尘器未运行。', '测得 5.1（未检定。仅供参考）。', '石料未覆盖。'])
    expect([toggled('', '甲。'), toggled('乙', '甲。'), toggled('甲。乙。', '甲。')]).toEqual(['甲。', '乙。甲。', '乙。'])
  })

  it('takes its demand from what the record has ordered, and nothing that the officers only propose', () => {
    expect(demandOf('责令当事人立即停止露天喷漆，建议立案。已拍照。')).toBe('停止露天喷漆。')
    expect(demandOf('建议立案。')).toBe('')
  })

  it('says of each act what has to stop and what may follow', () => {
    const said = text({ acts: [...draft.acts, { key: 'discharge', facts: '废水直排' }], mendBy: '2027-01-16' })
    expect(said).toContain('（二）废水直排。')
    expect(said).toContain('现责令你单位就第（二）项行为立即停止违法行为，并于2027年1月16日前完成')
    expect(said).toContain('第（一）项行为拒不改正的，我局将依法处理。第（二）项行为拒不改正的，依法可以按日连续处罚。')
  })

  it('counts the re-inspection from the service, and announces another after a long term', () => {
    expect(text({ mendBy: '2027-01-30' })).toContain('送达之日起三十日内对改正情况进行复查。')
    expect(text({ mendBy: '2027-01-31' })).toContain('送达之日起三十日内对改正情况进行复查，改正期限届满后再行核查。')
  })

  it.each<[Partial<Draft>, string]>([
    [{ form: null }, '类别'], [{ form: 'naturalPerson' }, '疑似不是自然人'], [{ acts: [{ key: 'repealed', facts: '有' }] }, '不适用'],
    [{ form: 'individualBusiness', acts: [{ key: 'discharge', facts: '有' }] }, '不适用'], [{ mendBy: '2026-12-31' }, '期限'], [{ mendBy: '2072-01-05' }, '期限'],
    [{ demand: '立即停产整治' }, '不能当场责令'],
  ])('is not made with %j', (change, why) => expect(lackOf({ ...draft, ...change }, wording, '2027-01-01')).toContain(why))

  it('asks back about the same facts twice, and about words of a penalty', () => {
    expect(doubtsOf({ ...draft, demand: '关闭旁路阀门' })).toEqual([])
    expect(doubtsOf({ ...draft, acts: [...draft.acts, { key: 'discharge', facts: '无台账' }], demand: '立即停止生产' }))
      .toEqual([expect.stringContaining('同一段事实'), expect.stringContaining('“停止生产”')])
  })

  it('offers the cause of the checklist before that of the words', () => {
    expect(offered(wording.grounds, '', ['discharge'], '危废没有台账').map(one => one.key)).toEqual(['discharge', 'ledger'])
  })
})

describe('a service', () => {
  const left: Signing = {
    id: 's', receiver: '丁大山', capacity: '本人', detail: '', place: '家中', colleague: '柏志强', left: true, reason: '不认可', witness: '', witnessOf: '',
    photos: [], marks: [],
  }

  it('lets no family sign for a company, and no clerk for a person', () => {
    expect(capacities('legalPerson')).not.toContain('同住成年家属')
    expect(capacities('naturalPerson')).not.toContain('负责收件的人')
  })

  it('is left with an agent only if the party has named him to receive it', () => {
    const refused = { ...left, detail: '委托书', photos: ['data:'] }
    expect(lackAtDoor({ ...refused, capacity: '委托代理人' }, '陶雨桐')).toContain('不能留置')
    expect(lackAtDoor({ ...refused, capacity: '指定的代收人' }, '陶雨桐')).toBeUndefined()
  })

  it('is left only with a photo or before a third person', () => {
    expect(lackAtDoor(left, '陶雨桐')).toContain('见证人')
    expect(lackAtDoor({ ...left, witness: '陶雨桐', witnessOf: '本局' }, '陶雨桐')).toContain('不能作见证人')
    expect(lackAtDoor({ ...left, photos: ['data:'] }, '陶雨桐')).toBeUndefined()
    expect(signersOf(left, '陶雨桐').map(one => one.name)).toEqual(['陶雨桐', '柏志强'])
  })
})
