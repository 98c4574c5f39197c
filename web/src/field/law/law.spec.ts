import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { Schemas } from '@/api/served'
import { marked } from '@/ui/marked'
import { citationsIn, numberOf } from './cite'
import { noise } from './noise'
import noiseExamples from './noiseReading.examples.json'
import { judgeNoise } from './noiseReading'
import examples from './reckon.examples.json'
import { conversion, converted, exceedance, multiple, usual, workdaysAfter } from './reckon'
import { cycleOf, ductOf } from './sampleCount'
import { amendmentOf, searchOf } from './search'

const law = new URL('../../../../law/', `file://${__filename}`).pathname

/** The law files below a folder, with fields named as the server answers them. */
const read = <T>(folder: string) => readdirSync(law + folder, { recursive: true, encoding: 'utf8' }).filter(file => file.endsWith('.json'))
  .map(file => readFileSync(`${law}${folder}/${file}`, 'utf8'))
  .map(text => JSON.parse(text.replace(/"\w+":/g, field => field.replace(/_(\w)/g, (_, letter: string) => letter.toUpperCase()))) as T)

describe('the law on the phone', () => {
  const files = read<Schemas['Statute'] & { corrects?: string }>('texts')
  const texts = files.filter(text => text.corrects || !files.some(other => other.corrects === `texts/${text.id}/${text.inForceFrom}.json`))
  const search = searchOf(texts, text => !text.inForceUntil, { synonyms: [{ written: '危险废物', typed: ['危废'] }] })
  const names = (query: string) => search(query).hits.map(hit => hit.text.id + hit.article.label)

  it('answers a question for a limit with one table of each standard before the articles of a cause', () => {
    const standardOf = (id: string, words: string[], labels: string[]) =>
      ({ ...texts[0]!, id, title: id, names: words, articles: labels.map(label => ({ number: null, label, heading: '', paragraphs: ['总镍 1.0 mg/L'] })) })
    const standards = [standardOf('电子', [], ['甲', '乙']), standardOf('电镀', ['重金属'], ['丙'])]
    const violations = [{ name: '超标排放水污染物', article: '生态环境法典第1107条', words: ['总镍', '限值'] }]
    const ask = searchOf([...texts, ...standards], () => true, { violations })
    const labels = (query: string) => ask(query).hits.map(hit => hit.article.label)
    for (const query of ['总镍 限值', '总镍限值', '镍 限值']) expect(labels(query), query).toEqual(['甲', '丙', '乙', '第一千一百零七条'])
    expect(labels('重金属 总镍')).toContain('丙')
    expect(labels('总镍')[0]).toBe('第一千一百零七条')
  })

  it.each([
    ['对方不签字怎么办', '生态环境行政处罚办法第二十八条'],
    ['一个人能不能去检查', '生态环境行政处罚办法第十条'],
    ['查封最长多久', '查封扣押办法第十五条'],
    ['过了几年就不能罚了', '生态环境法典第一千零五十四条'],
    ['当场能罚多少钱', '行政处罚法第五十一条'],
    ['当场收缴罚款最多多少', '行政处罚法第六十八条'],
    ['立案以后多少天内要作出处罚决定', '行政处罚法第六十条'],
  ])('answers %s', (question, article) => {
    const questions = JSON.parse(readFileSync(`${law}../src/Qingjian.Matters/Handbook/everyday-questions.json`, 'utf8')) as Schemas['EverydayQuestion'][]
    const { hits } = searchOf(texts, text => !text.inForceUntil, { questions })(question)
    expect(hits.slice(0, 2).map(hit => hit.text.id + hit.article.label)).toContain(article)
  })

  it('finds a limit although the standard and the pollutant are typed as one sentence', () => {
    const table = { number: null, label: '一级A', heading: '', paragraphs: ['氨氮 5 mg/L'] }
    const standard = { ...texts[0]!, id: 'GB 18918', title: '城镇污水处理厂', names: ['污水厂'], articles: [table] }
    expect(searchOf([...texts, standard], () => true)('污水厂氨氮标准是多少').hits[0]!.article).toBe(table)
  })

  type Category = { category: string, limits?: { pollutant: string, limit?: string }[] }
  type Limits = { id: string, title: string, authority?: string, supplements?: string, categories?: Category[] }
  const limits = read<Limits>('limits')
  const pollutants: Record<string, string> = { a34013: '烟尘', a21026: '二氧化硫', a21002: '氮氧化物' }
  /** A shipped standard with its tables, much as the handbook holds it. */
  function shipped(id: string, words: string[] = []) {
    const parts = limits.filter(file => (file.supplements ?? file.id) === id)
    const articles = parts.flatMap(file => file.categories ?? []).map(({ category, limits: lines = [] }) =>
      ({ number: null, label: category, heading: '', paragraphs: lines.map(line => `${pollutants[line.pollutant] ?? line.pollutant} ${line.limit}`) }))
    return { ...texts[0]!, id, title: parts.find(file => file.id === id)!.title, names: words, articles }
  }

  it('puts an amended table before the one that it replaces', () => {
    const ask = searchOf([...texts, shipped('GB 29620-2013', ['砖厂'])], () => true)
    for (const query of ['砖厂烟囱二氧化硫多少算超标', '人工干燥及焙烧 二氧化硫 限值', '焙烧 二氧化硫']) {
      const [first, second] = ask(query).hits.filter(hit => hit.article.number === null)
      expect([first!.article.paragraphs[1], second!.article.paragraphs[1]], query).toEqual(['二氧化硫 150', '二氧化硫 300'])
      expect([amendmentOf(first!), amendmentOf(second!)]).toEqual([undefined, first!.article])
    }
  })

  it('takes exactly those tables for replaced which the law files say are', () => {
    const changes = read<{ changes: { standard: string, moves?: { from: string, to: string }[] }[] }>('standard-changes').flatMap(file => file.changes)
    const moves = changes.flatMap(change => (change.moves ?? []).map(move => [change.standard, move.from, move.to].join()))
    const standards = limits.filter(file => file.categories && !file.supplements).map(file => shipped(file.id))
    const replaced = standards.flatMap(text => text.articles.filter(article => amendmentOf({ text, article }))
      .map(article => [text.id, article.label, amendmentOf({ text, article })!.label].join()))
    expect(moves).not.toEqual([])
    expect(new Set(replaced)).toEqual(new Set(moves))
  })

  it('puts the tables first whose label matches the question', () => {
    const ask = searchOf([...texts, shipped('GB 13271-2014')], () => true)
    expect(ask('燃气锅炉氮氧化物限值是多少').hits.slice(0, 3).map(hit => hit.article.label)).toEqual(['锅炉-在用燃气', '锅炉-新建燃气', '锅炉-燃气(特别)'])
    expect(ask('新建燃煤锅炉二氧化硫限值').hits[0]!.article.label).toBe('锅炉-新建燃煤')
  })

  it('puts the binding standard before a policy for the same plant, unless the policy is asked for', () => {
    const violations = [{ name: '未开展自行监测', article: '生态环境法典第1086条', told: ['水泥厂没有测氮氧化物'] }]
    const policies = limits.filter(file => file.authority === 'policy').map(file => ({ ...shipped(file.id), isPolicy: true }))
    const ask = searchOf([...texts, ...policies, ...['GB 4915-2013', 'GB 13223-2011', 'GB 28662-2012'].map(id => shipped(id))], () => true, { violations })
    const first = (query: string) => ask(query).hits[0]!.article.label
    for (const query of ['水泥窑氮氧化物', '水泥窑氮氧化物限值是多少']) expect(first(query), query).toBe('水泥窑及窑尾余热利用系统')
    expect(first('燃煤电厂二氧化硫限值')).toMatch(/^火电(?!.*超低)/)
    expect(first('烧结机头颗粒物')).toMatch(/烧结机(?!.*超低)/)
    expect(first('水泥窑超低排放氮氧化物')).toBe('水泥窑及窑尾(超低排放)')
    expect(first('焦炉烟囱氮氧化物')).toBe('钢铁-焦炉烟囱(超低排放)')
  })

  it('puts the code before a regulation that punishes the same act', () => {
    const violations = ['建设项目环境保护管理条例第23条', '生态环境法典第1100条'].map(article => ({ name: '未验先投', article, words: ['没验收', '验收 投产'] }))
    const { hits } = searchOf(texts, text => !text.inForceUntil, { violations })('环保设施没验收就投产了')
    expect(hits.slice(0, 2).map(hit => hit.article.number)).toEqual([1100, 23])
  })

  it('finds every article by its own citation', () => {
    for (const text of texts) for (const { label, number } of text.articles) {
      expect(numberOf(label.slice(1, -1))).toBe(number)
      expect([...new Set(names(text.id + label))]).toEqual([text.id + label])
    }
  })

  it.each([
    ['排污许可管理条例第十七条、第十八条', ['排污许可管理条例第十七条', '排污许可管理条例第十八条']],
    ['《中华人民共和国行政处罚法》第４２条第1款', ['行政处罚法第四十二条']],
    ['办法30第二十九条；法典1107条', ['生态环境行政处罚办法第二十九条', '生态环境法典第一千一百零七条']],
    ['处罚法第五条至第七条', ['行政处罚法第五条', '行政处罚法第六条', '行政处罚法第七条']],
    ['水污染防治法第83条第（二）项', ['水污染防治法第八十三条']],
  ])('opens %s', (query, articles) => expect(names(query)).toEqual(articles))

  it('says what it does not hold, and never shows a law of a like name instead', () => {
    for (const query of ['陕西省大气污染防治法第63条', '环境行政处罚办法第29条', '生态环境法典第1243条']) expect(search(query)).toMatchObject({ hits: [], absent: [query] })
    expect(citationsIn('排污许可管理条例')).toEqual([])
  })

  it('finds words, single signs and what officers call things, the law in force first', () => {
    expect(names('采样 告知当事人')).toContain('生态环境行政处罚办法第二十九条')
    expect(names('酸')).toContain('生态环境法典第二百七十九条')
    expect(names('危废 识别标志')).toContain('生态环境法典第一千一百七十五条')
    expect(search('危废 识别标志').hits.map(hit => !hit.text.inForceUntil).join()).toMatch(/^(true,)+(false,?)+$/)
    expect(search('危险废物标志').how).toBe('partly')
    expect(search('<&').hits).toEqual([])
  })

  it('finds the articles of a cause by what officers call it, and names those that it lacks', () => {
    const violations = [
      { name: '环评文件未经批准擅自开工建设', article: '生态环境法典第1095条第1款', words: ['未批先建'] },
      { name: '拒不整改', article: '某条例第3条', words: ['逾期 不改'] },
    ]
    const ask = searchOf(texts, text => !text.inForceUntil, { violations })
    expect(ask('未批先建').hits.map(hit => [hit.article.number, hit.causes])).toEqual([[1095, [violations[0]!.name]]])
    expect([ask('未批先建').absent, ask('未批先建，逾期还不改').absent]).toEqual([[], ['某条例第3条']])
  })

  it('marks hits as pieces of text', () => {
    expect(marked('私设暗管，<b>渗井', search('暗管 渗井').words)).toEqual([
      { text: '私设', hit: false }, { text: '暗管', hit: true }, { text: '，<b>', hit: false }, { text: '渗井', hit: true },
    ])
  })
})

describe('the calculators', () => {
  it('reckon as the server does', () => {
    for (const each of examples.multiples) expect(multiple(each.value, each.limit), each.value).toBe(each.multiple === null ? undefined : Number(each.multiple))
    for (const each of examples.conversions) expect(converted(each.measured, each.oxygen, each.reference), each.measured).toBe(Number(each.converted))
    const years = read<{ kind: string, id: string, status: string, days: Schemas['HandbookModuleSpecialDay'][] }>('calendar')
      .filter(file => file.kind === 'calendar')
      .map(file => ({ number: Number(file.id), provisional: file.status !== 'published', document: '', special: file.days }))
    for (const each of examples.workdays) expect(workdaysAfter(each.from, each.count, years)).toMatchObject({ day: each.day, provisional: each.from > '2090' })
  })

  it('go by the law files where there is no handbook', () => {
    const [gas] = read<{ oxygenAir: string, oxygenUndefinedFrom: string }>('validity/air')
    const [rulings] = read<{ rulings: { code: string, setting: string }[] }>('rulings')
    expect(usual).toEqual({
      oxygen: { air: Number(gas!.oxygenAir), undefinedFrom: Number(gas!.oxygenUndefinedFrom) },
      decimals: Number(rulings!.rulings.find(each => each.code === 'M42')!.setting),
    })
  })

  it('take full width and numbers, and make nothing of what is no number', () => {
    expect([multiple(' １５２．５ ', '１００'), multiple(0.000_000_3, 0.000_000_1), converted('８０', 13, '11。0')]).toEqual([0.525, 2, 100])
    for (const typed of ['', '.', '-3', '1e3', '1,000', '1 2', 'ND', NaN]) expect(multiple(typed, 0.5)).toBeUndefined()
    expect([converted(5, 20.9, 11), converted(5, 10, 21), multiple(5, 0), multiple(10, '6-9')]).toEqual([undefined, undefined, undefined, undefined])
  })

  it('give pH no multiple, and judge by the full value', () => {
    expect(['5.9', '6', '9', '9.1'].map(value => exceedance(value, '６～９', 3).result)).toEqual(['超标', '达标', '达标', '超标'])
    expect(exceedance('100.01', '100', 3).result).toBe('超标，不足 0.001 倍')
    const at = (measured: string) => conversion({ measured, oxygen: '14', reference: '11', limit: '1' }, usual.oxygen, 3)
    expect([at('0.7').outcome, at('0.70001').outcome, at('0.70001').working[1]]).toEqual(['kept', 'passed', '1.000014285714 > 1'])
  })

  it('give the examples of their tables', () => {
    const [zones] = read<Schemas['NoiseLimits'] & { examples: { zone: string, atNight: boolean, limit: number }[] }>('calculators/noise-limits')
    for (const each of zones!.examples) expect(zones!.zones.find(zone => zone.name === each.zone)![each.atNight ? 'night' : 'daytime']).toBe(each.limit)
    type Level = { say: string, measured: string, background: string, limit: number, outcome: string, level: string | null }
    const [correction] = read<Schemas['NoiseCorrection'] & { examples: Level[] }>('calculators/noise-correction')
    for (const each of correction!.examples) {
      const { outcome, level } = noise(each.measured, each.background, each.limit, correction!)
      expect([outcome, level?.toString() ?? null], each.say).toEqual([each.outcome, each.level])
    }
    const [water] = read<Schemas['WaterSampling'] & { examples: { hours: string, apartHours: number }[] }>('calculators/water-sampling')
    for (const each of water!.examples) expect(cycleOf(each.hours, water!.cycles)?.apartHours).toBe(each.apartHours)
    const [stack] = read<Schemas['StackSampling'] & { examples: { diameter: string, samplingPoints: string }[] }>('calculators/stack-sampling')
    for (const each of stack!.examples) expect(ductOf(each.diameter, stack!.ducts)?.samplingPoints).toBe(each.samplingPoints)
  })

  it('judge a noise reading as the server does', () => {
    type Standard = Omit<Schemas['SamplingChoicesNoiseZone'], 'daytime' | 'night'> & Pick<Schemas['NoiseLimits'], 'zones'> & { corrects?: string }
    const standard = read<Standard>('calculators/noise-limits').find(one => one.corrects)!
    const zone = { ...standard, ...standard.zones.find(one => one.name === noiseExamples.zone)! }
    const [correction] = read<Schemas['NoiseCorrection']>('calculators/noise-correction')
    for (const { say, measured, hour, changes, outcome } of noiseExamples.examples) {
      const conditions = { ...noiseExamples.conditions, ...changes } as Schemas['NoiseConditions']
      expect(judgeNoise(measured, hour, conditions, zone, correction!).outcome, say).toBe(outcome)
    }
  })
})
