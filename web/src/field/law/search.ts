import type { Schemas } from '@/api/served'
import { citationsIn, nameKey } from './cite'

type Statute = Schemas['Statute']
type Violation = Pick<Schemas['HandbookModuleViolation'], 'name' | 'article'> & { duty?: string | null, words?: readonly string[], told?: readonly string[] }
export interface Hit {
  text: Statute
  article: Schemas['StatuteArticle']
  /** The names of the causes through which the article was found. */
  causes?: string[]
}

export interface Found {
  hits: Hit[]
  /** `cited`: the query named these articles. `partly`: no article contains all the words of the query. */
  how: 'cited' | 'whole' | 'partly'
  /** Articles that the query named or a matching cause cites, but that are not stored on the phone. */
  absent: string[]
  /** The words to highlight in the hits. */
  words: string[]
}

/** The terms that officers use: synonyms, names of violations and questions of procedure. A handbook fetched by an earlier version may lack them. */
export interface Sayings {
  synonyms?: readonly Schemas['SearchStatutesSynonym'][]
  violations?: readonly Violation[]
  questions?: readonly Schemas['EverydayQuestion'][]
}

const asksForLimit = /(?:排放|执行)?(?:限值|标准)(?:是多少|是什么|多少)?|(?:不能|不得)超过多少|多少(?:算|才算|就算)?(?:超标|达标)|(?:允许|最多|最高)?多少(?=分贝)/g
const asksForPenalty = /怎么罚|怎么处罚|罚不罚|罚多少$/
// These say that something is asked, and no article is found by them.
const questionWords = /请问|罚不罚|怎么[办罚]|怎么处[理罚]|能不能|可不可以|要不要|是不是|是多少|什么|哪个|[的吗呢]/g

const normalise = (text: string) => text.normalize('NFKC').toLowerCase()
const runsOf = (text: string) => [...new Set(text.match(/[\u3400-\u9fff]+|[a-z]+|\d+(?:\.\d+)?/g) ?? [])]
// Chinese has no spaces, so every pair of adjacent characters is treated as a word.
const pairsOf = (run: string) => (run.length < 3 || run < '\u3400' ? [run] : [...run.slice(1)].map((_, at) => run.slice(at, at + 2)))
const sum = (numbers: readonly number[]) => numbers.reduce((allEntries, one) => allEntries + one, 0)

function countIn(body: string, term: string) {
  let count = 0
  for (let at = body.indexOf(term); at >= 0; at = body.indexOf(term, at + term.length)) count++
  return count
}

/** The share of the query that the phrases of a cause match. It scores less when the phrases only cover all its characters in pairs. */
function shareOf(query: string, phrases: readonly string[]) {
  const matched = phrases.map(phrase => phrase.split(' ')).filter(parts => parts.every(part => query.includes(part))).flat().join('')
  const has = (run: string, at: number) => at >= 0 && at + 2 <= run.length && phrases.some(phrase => phrase.includes(run.slice(at, at + 2)))
  const covered = runsOf(query).every(run => [...run].every((_, at) => has(run, at - 1) || has(run, at)))
  return Math.max(Math.min(1, matched.length / query.replace(/\s/g, '').length), covered ? 0.6 : 0)
}

/** The share of the query's characters that belong to a pair which occurs. */
function shareCovered(runs: readonly string[], occurs: (term: string) => boolean) {
  const marks = runs.flatMap(run => [...run].map((_, at) =>
    run.length < 3 || run < '\u3400' ? occurs(run) : [at - 1, at].some(from => from >= 0 && from + 2 <= run.length && occurs(run.slice(from, from + 2)))))
  return marks.filter(Boolean).length / marks.length
}

/** The table by which an amendment has replaced this one. Its label is that of the old table, with the amendment's year added. */
export function amendmentOf({ text, article }: Hit) {
  if (article.number !== null) return undefined
  const category = article.label.replace('(特别)', '')
  return text.articles.find(other => other.label.includes('修改单') && other.label.replace(/\(\d+年修改单\)|，\d+年修改单/, '') === category && other !== article)
}

/** The pairs of the query that can tell the tables of a standard apart: those that name neither the standard nor a pollutant. */
function categoryTermsOf(query: string, text: Statute) {
  const pollutants = text.articles.flatMap(table => table.paragraphs.map(line => line.split(' ')[0]))
  const common = normalise([text.title, ...text.names, ...pollutants, '颗粒物 限值'].join(' '))
  const isCommon = (at: number) => at >= 0 && at + 2 <= query.length && common.includes(query.slice(at, at + 2))
  const rest = query.replace(/./g, (character, at: number) => isCommon(at - 1) || isCommon(at) ? ' ' : character)
  return runsOf(rest).flatMap(pairsOf).filter(term => term.length > 1 || term < '\u3400')
}

/** Puts the tables of limits before the articles, and the best table of each standard before the second of any, so that no standard fills the screen.
 * All tables of a standard that the query names come first, so that no single class passes for the answer. Among them, those whose label matches the query
 * lead, replaced ones come last, and the others keep their own order. */
function putTablesFirst(hits: readonly Hit[], query: string) {
  const tables = hits.filter(hit => hit.article.number === null)
  const best = tables[0]
  const names = best ? [...best.text.names, ...runsOf(best.article.label).flatMap(pairsOf)] : []
  const isNamed = names.some(name => name.length > 1 && query.includes(normalise(name)))
  const terms = best ? categoryTermsOf(query, best.text) : []
  const fitOf = (hit: Hit) => amendmentOf(hit) ? -1 : terms.filter(term => normalise(hit.article.label).includes(term)).length
  const placeOf = (hit: Hit) => hit.text.articles.indexOf(hit.article)
  const named = tables.filter(hit => isNamed && hit.text === best!.text).sort((one, other) => fitOf(other) - fitOf(one) || placeOf(one) - placeOf(other))
  const others = tables.filter(hit => !named.includes(hit))
    .map((hit, at, all) => ({ hit, rank: all.slice(0, at).filter(earlier => earlier.text === hit.text).length }))
  return [...named, ...others.sort((one, other) => one.rank - other.rank).map(each => each.hit), ...hits.filter(hit => hit.article.number !== null)]
}

/** A policy binds only through a permit. Unless the query asks for it, the tables that a standard of the same industry has for the same plant come before it.
 * The label of a policy's table begins with its industry. */
function putBindingFirst(hits: Hit[], query: string, candidates: readonly Hit[]) {
  const at = query.includes('超低') ? -1 : hits.findIndex(hit => hit.text.isPolicy)
  if (at < 0) return hits
  const [{ label }, earlier] = [hits[at]!.article, hits.slice(0, at)]
  const fitOf = ({ text, article }: Hit) => text.isPolicy || article.number !== null || !text.title.includes(label.slice(0, 2)) ? 0
    : runsOf(label).flatMap(pairsOf).filter(term => query.includes(term) && article.label.includes(term)).length
  const isAmong = (some: readonly Hit[], { article }: Hit) => some.some(hit => hit.article === article)
  const best = Math.max(1, ...candidates.map(fitOf))
  const binding = candidates.filter(hit => fitOf(hit) === best && !amendmentOf(hit) && !isAmong(earlier, hit))
  return [...earlier, ...binding, ...hits.slice(at).filter(hit => !isAmong(binding, hit))]
}

/** Returns a function that searches the texts. It ranks as the server does (`SearchStatutes`), with texts in force today first. A phone scans a few thousand
 * articles in less time than it would need to index them. */
export function searchOf(texts: readonly Statute[], isInForce: (text: Statute) => boolean, { synonyms = [], violations = [], questions = [] }: Sayings = {}) {
  const allEntries = texts.flatMap(text => {
    const names = [text.id, text.title, ...text.names]
    const [keys, about] = [names.map(nameKey), normalise(names.join(' '))]
    return text.articles.map(article => {
      const body = article.paragraphs.join('').toLowerCase()
      // A table is found by its category and by the word 限值 too, and older standards call particles 烟尘.
      const extraText = article.number === null ? `${about} 限值 ${normalise(article.label)} ${body.includes('烟尘') ? '颗粒物' : ''}` : about
      return { text, article, keys, body, about, also: extraText }
    })
  })
  type Entry = typeof allEntries[number]
  const meanLength = sum(allEntries.map(each => each.body.length)) / allEntries.length
  // A table that has ended keeps its place with its notice, or the limits of another standard would pass for the answer, unless its amendment is here.
  const keepsPlace = (hit: Hit) => hit.article.number === null ? !amendmentOf(hit) : isInForce(hit.text)
  const inForceFirst = (hits: Hit[]) => [...hits.filter(keepsPlace), ...hits.filter(hit => !keepsPlace(hit))]
  // The law's name must match exactly: 海洋环境保护法 is not 环境保护法.
  const citedBy = (citation: string) => citationsIn(citation).map(({ law, number }) => ({
    name: `${law}第${number}条`,
    entries: allEntries.filter(({ article, keys }) => article.number === number && (!law || keys.includes(law))),
  }))

  const causeTexts = violations.map(cause => normalise([cause.name, ...cause.words ?? [], ...cause.told ?? []].join(' ')))

  /** For each cause, how much of the query occurs in its names and in its everyday accounts. Rare pairs count for more, and only the best causes count. */
  function resembleCauses(terms: readonly string[]) {
    const known = terms.map(term => ({ term, count: causeTexts.filter(text => text.includes(term)).length })).filter(each => each.count)
      .map(({ term, count }) => ({ term, rarity: Math.log(1 + causeTexts.length / count) }))
    const shares = causeTexts.map(text => sum(known.filter(each => text.includes(each.term)).map(each => each.rarity)) / sum(known.map(each => each.rarity)))
    const best = Math.max(...shares)
    return shares.map(share => known.length >= 3 && share >= Math.max(0.35, 0.85 * best) ? 0.8 * share : 0)
  }

  /** Finds the articles of the causes that match the query. The penalty article weighs more than the duty article. */
  function findByCause(query: string, resemblances: readonly number[]) {
    const [byCause, absent] = [new Map<Entry, { weight: number, causes: string[] }>(), new Set<string>()]
    const matches = violations.map((cause, at) => {
      const named = shareOf(query, [cause.name, ...cause.words ?? []].map(normalise))
      return { cause, share: Math.max(named < 0.3 ? 0 : named, resemblances[at] ?? 0), resemblance: resemblances[at] ?? 0 }
    })
    // An article names its likeliest cause first, because that decides the item which is cited.
    for (const { cause, share } of matches.filter(each => each.share).sort((one, other) => other.share + other.resemblance - one.share - one.resemblance)) {
      for (const [citation, weight] of [[cause.article, 2], [cause.duty ?? '', 1.5]] as const) for (const { name, entries } of citedBy(citation)) {
        const entry = entries.find(each => isInForce(each.text))
        const known = entry && byCause.get(entry)
        if (entry) byCause.set(entry, { weight: Math.max(known?.weight ?? 0, share * weight), causes: [...new Set([...known?.causes ?? [], cause.name])] })
        else if (citation === cause.article) absent.add(name)
      }
    }
    return { through: byCause, absent: [...absent].slice(0, 10) }
  }

  /** Weighs the articles and tables that answer a question of procedure, as the server's `EverydayQuestion` does. */
  function findByQuestion(query: string) {
    const weights = new Map<Entry, number>()
    for (const { words, articles, table } of questions) {
      const matched = words.map(phrase => phrase.split(' ')).filter(parts => parts.every(part => query.includes(part))).map(parts => parts.join('').length)
      if (!matched.length) continue
      const cited = citedBy(articles).flatMap(each => each.entries.filter(one => isInForce(one.text)))
      const answers = [...allEntries.filter(each => each.text.id === table), ...cited]
      for (const [at, entry] of answers.entries())
        weights.set(entry, Math.max(weights.get(entry) ?? 0, (1 + 2 * Math.max(...matched) / query.length) * 0.85 ** at))
    }
    return weights
  }

  /** A plant and one of its pollutants without further words, such as 水泥窑氮氧化物, ask for a limit. */
  const namesPlantAndPollutant = (query: string) => allEntries.some(({ article, also }) => article.number === null && article.paragraphs.some(line => {
    const pollutant = normalise(line.split(' ')[0]!).replace('烟尘', query.endsWith('颗粒物') ? '颗粒物' : '烟尘')
    return query.endsWith(pollutant) && shareCovered(runsOf(query.slice(0, -pollutant.length)), term => also.includes(term)) >= 2 / 3
  }))

  function findByWords(query: string): Found {
    const expandedQuery = synonyms.reduce((text, { written, typed }) => typed.reduce((each, one) => each.split(normalise(one)).join(` ${written} `), text),
      query)
    const runs = runsOf(expandedQuery.replace(asksForLimit, ' 限值 ').replace(questionWords, ' '))
    const wantsLimit = runs.includes('限值') || namesPlantAndPollutant(runs.join(' '))
    const terms = [...new Set(runs.flatMap(pairsOf))]
    if (!terms.length) return { hits: [], how: 'whole', absent: [], words: [] }
    const resemblances = wantsLimit ? [] : resembleCauses(runsOf(query.replace(questionWords, ' ')).flatMap(pairsOf))
    // Who asks for the penalty of an act asks no question of procedure, and the other way round.
    const [answers, wantsPenalty] = [findByQuestion(query), asksForPenalty.test(query) && resemblances.some(Boolean)]
    const { through: byCause, absent } = findByCause(query, answers.size && !wantsPenalty ? [] : resemblances)
    for (const entry of answers.keys()) if (wantsPenalty && !byCause.has(entry)) answers.delete(entry)
    const counts = allEntries.map(({ body }) => terms.map(term => countIn(body, term)))
    const rarity = terms.map((_, at) => Math.log(1 + (allEntries.length + 1) / (counts.filter(each => each[at]).length + 0.5)))
    const scored = allEntries.flatMap((entry, place) => {
      const [{ text, article, body, about, also: extraText }, count, cause] = [entry, counts[place]!, byCause.get(entry)]
      const [isTable, answer] = [article.number === null, answers.get(entry) ?? 0]
      const has = (term: string) => body.includes(term) || extraText.includes(term)
      // The name of a standard and that of a pollutant are typed without a blank, so the pair of characters between them is in no table.
      const whole = terms.every((term, at) => count[at] || extraText.includes(term)) || (isTable && wantsLimit && shareCovered(runs, has) >= 0.75)
      if (!cause && !answer && !sum(count) && !(whole && isTable)) return []
      const words = sum(count.map((times, at) => rarity[at]! * times / (times + 0.3 + 0.9 * body.length / meanLength))) / sum(rarity)
      const unbroken = runs.filter(run => body.includes(run)).length / runs.length
      const namesStandard = isTable ? shareCovered(runs, term => about.includes(term)) + (wantsLimit ? shareCovered(runs, has) : 0) : 0
      // Where the code and a regulation punish the same act, the code prevails.
      const byCode = cause && text.title.endsWith('法典') ? 0.05 : 0
      const score = words + unbroken / 2 + (cause?.weight ?? 0) + byCode + answer + 2 * namesStandard
      return [{ hit: { text, article, causes: cause?.causes }, fits: whole || !!cause || answer > 0, score }]
    })
    const partly = !scored.some(each => each.fits)
    const hits = scored.filter(each => partly || each.fits).sort((one, other) => other.score - one.score).map(each => each.hit)
    const ordered = wantsLimit && !answers.size ? putTablesFirst(inForceFirst(hits), query) : inForceFirst(hits)
    return { hits: putBindingFirst(ordered, query, allEntries), how: partly ? 'partly' : 'whole', absent, words: terms }
  }

  return (query: string): Found => {
    const cited = citedBy(query)
    if (!cited.length) return findByWords(normalise(query))
    const hits = [...new Set(cited.flatMap(each => inForceFirst(each.entries)))]
    return { hits, how: 'cited', absent: cited.filter(each => !each.entries.length).map(each => each.name), words: [] }
  }
}
