import type { Schemas } from '@/api/served'
import { shown } from '@/api/shown'
import type { Hit as HelpHit } from '@/features/platform/manual/parts'
import { findFunctions, type OfficeFunction } from '../functions'
import { findActs, verbs, type Act } from './acts'
import { findFigures, findTopic } from './questions'

export const sorts = ['办理', '事项', '污染源', '人员', '扫描件', '功能', '法条', '帮助'] as const
export type Sort = typeof sorts[number]

/** One line of the search, with what its preview shows. */
export interface Result {
  key: string
  sort: Sort
  /** Such as 信访举报 or 排放口. */
  kind: string
  title: string
  below?: string
  state?: string
  dueAt?: string | null
  path: string
  facts?: readonly { label: string, text: string }[]
  paragraphs?: readonly string[]
  /** The address at which the result's history is read. */
  filePath?: string | null
  /** The function's key, for the favourite star. */
  favourite?: string
  act?: Act
}

export interface Section { heading: string, sort: Sort, results: Result[] }

export interface Article { law: string, inForceFrom: string, holds: boolean, article: { label: string, paragraphs: string[] } }

/** The search results from the server and the manual; each part arrives when it is ready. */
export interface Answers {
  matters?: Schemas['FoundMatters']
  named?: Schemas['SearchHit'][]
  /** What is found by the name in a question about a firm. */
  firms?: Schemas['SearchHit'][]
  articles?: Article[]
  help?: HelpHit[]
}

export const wordsOf = (text: string) => text.toLowerCase().split(/\s+/).filter(Boolean)

/** The part of a long text that contains a search word. */
export function around(text: string, words: readonly string[]) {
  const at = Math.min(...words.map(word => text.toLowerCase().indexOf(word)).filter(place => place >= 0), text.length)
  return at > 16 && at < text.length ? `……${text.slice(at - 12)}` : text
}

const partyLabel = /^((案件)?当事人|企业(名称)?|(检查|调查)?对象|被检查人|被反映(方|对象))$/

function matterResult(hit: Schemas['MatterHit'], words: readonly string[]): Result {
  const numbers = hit.numbers.filter(number => !hit.title.includes(number))
  const title = hit.matter ?? hit.title
  const shownText = `${title} ${hit.title} ${numbers.join(' ')}`.toLowerCase()
  // Where a search word is in neither title nor numbers, the line shows the field that contains it.
  const missing = words.filter(word => !shownText.includes(word))
  const matchedFact = hit.facts.find(fact => missing.some(word => fact.text.toLowerCase().includes(word)))
  const party = hit.facts.find(fact => partyLabel.test(fact.label) && fact !== matchedFact && !shownText.includes(fact.text.toLowerCase()))?.text
  const below = [hit.kind, party, ...numbers, hit.matter && hit.title, matchedFact && around(matchedFact.text, missing)].filter(Boolean).join(' · ')
  const facts = hit.facts.filter(fact => fact.text !== hit.state && fact.text !== title)
  return { key: hit.id, sort: '事项', kind: hit.kind, title, below, state: hit.state, dueAt: hit.dueAt, path: hit.path, facts, filePath: hit.filePath }
}

const sortsByKind: Readonly<Record<string, Sort>> = { 人员: '人员', 机构: '人员', 监测报告: '事项', 扫描件: '扫描件' }

const namedResult = (hit: Schemas['SearchHit']): Result => ({
  key: hit.kind + hit.id, sort: sortsByKind[hit.kind] ?? '污染源', kind: hit.kind, title: hit.title, path: hit.path,
  below: [hit.kind, hit.subtitle].filter(Boolean).join(' · '),
})

/** A function is found by the whole text or by one of its words; a list then opens with the other words as its search. */
function functionResults(all: readonly OfficeFunction[], text: string): Result[] {
  const words = text.split(/\s+/).filter(Boolean)
  const found = words.flatMap(word => findFunctions(all, word).map(each => ({ ...each, rest: words.filter(other => other !== word).join(' ') })))
  return found.filter((each, at) => found.findIndex(other => other.one === each.one) === at).map(({ one, path, as, rest }) => {
    const opensFiltered = rest !== '' && one.may && `/api${path}` in shown
    const page = one.pages.find(each => each.path === path && each.title === as && as !== one.title)
    return {
      key: one.key, sort: '功能', kind: '功能', title: [one.group, one.title, page?.title].filter((each, at, parts) => each && each !== parts[at - 1]).join(' › '),
      below: one.also.length ? `又称 ${[...one.also].sort((a, b) => Number(b === as) - Number(a === as)).slice(0, 5).join('、')}` : undefined,
      state: !one.may ? '暂无权限' : opensFiltered ? `打开并筛出“${rest}”` : undefined,
      path: opensFiltered ? `${path}?q=${encodeURIComponent(rest)}` : path,
      facts: [{ label: '包括', text: one.pages.map(each => each.title).join('、') }],
      favourite: one.may ? one.key : undefined,
    }
  })
}

/** Whether the user may open an address, and has a further permission. */
type MayOpen = (path: string, permission?: string) => boolean

/** An act on a file is also found by one of several words; its list then opens with the other words as its search. */
function actResults(text: string, mayOpen: MayOpen): Result[] {
  const words = text.split(/\s+/)
  const onFiles = words.flatMap(word => findActs(word).filter(act => act.choose).map(act => ({ act, rest: words.filter(other => other !== word).join(' ') })))
  const found = [...findActs(text).map(act => ({ act, rest: '' })), ...onFiles]
  return found.filter(({ act }, at) => found.findIndex(other => other.act === act) === at && mayOpen(act.path, act.permission)).map(({ act, rest }) => ({
    key: act.word, sort: '办理', kind: '办理', title: act.word, below: act.choose ?? '直接打开表单，提交前不会保存', act,
    path: rest ? `${act.path}${act.path.includes('?') ? '&' : '?'}q=${encodeURIComponent(rest)}` : act.path,
  }))
}

/** Tells whoever asks for an act of the squad's lead, and may only read its page, who does it. */
function othersActs(text: string, mayOpen: MayOpen): Result[] {
  return findActs(text).filter(act => act.permission === 'dispatchTasks' && (act.word === text || text.replace(verbs, '') !== text))
    .filter(act => mayOpen(act.path) && !mayOpen(act.path, act.permission))
    .map(({ word, path }) => ({ key: word, sort: '办理', kind: '办理', title: word, below: '由执法负责人办理，当前岗位只能查看列表', state: '暂无权限', path }))
}

function topicResults(text: string, hits: readonly Schemas['SearchHit'][]): Result[] {
  const topic = findTopic(text)
  return hits.flatMap(hit => (topic && hit.kind === '企业'
    ? [{ ...namedResult(hit), key: topic.title + hit.id, title: `${hit.title} › ${topic.title}`, path: topic.pathOf(hit) }]
    : []))
}

function figureResults(text: string): Result[] {
  const path = findFigures(text)
  return path ? [{ key: path, sort: '功能', kind: '功能', title: '执法统计', below: '检查、举报、立案、处罚的数量和罚没金额，点击数字可查看明细', path }] : []
}

const article = ({ law, inForceFrom, holds, article }: Article, words: readonly string[]): Result => ({
  key: law + inForceFrom + article.label, sort: '法条', kind: '法条', title: `${law} ${article.label}`, below: around(article.paragraphs.join(''), words),
  state: holds ? '现行' : '非现行', paragraphs: article.paragraphs,
  path: `/statutes/${encodeURIComponent(law)}/${inForceFrom}?at=${encodeURIComponent(article.label)}`,
})

const helpResult = (hit: HelpHit): Result => ({
  key: hit.path, sort: '帮助', kind: '使用手册', title: hit.heading === hit.page ? hit.page : `${hit.page}：${hit.heading}`, path: hit.path,
  below: hit.before.slice(-12) + hit.found + hit.after, paragraphs: [hit.before + hit.found + hit.after],
})

/** Answers to questions and acts come first. Then come the most certain matches: a function that was typed in full, a matching number, a name. */
export function sectionsOf(text: string, answers: Answers, all: readonly OfficeFunction[], mayOpen: MayOpen): Section[] {
  const words = wordsOf(text)
  const { hits = [], related = [], sources: concerned = [] } = answers.matters ?? {}
  const byNumber = hits.filter(hit => hit.byNumber)
  const names = (answers.named ?? []).map(namedResult)
  const sources = names.filter(one => one.sort === '污染源')
  const section = (heading: string, sort: Sort, results: Result[]) => ({ heading, sort, results })
  const matters = (some: typeof hits) => some.map(hit => matterResult(hit, words))
  const pages = section('功能', '功能', functionResults(all, text))
  const offered = section('办理', '办理', [...actResults(text, mayOpen), ...othersActs(text, mayOpen)])
  const law = section('法条', '法条', (answers.articles ?? []).map(each => article(each, words)))
  const topSection = findFunctions(all, text).some(each => each.one.may && each.as.toLowerCase() === text.toLowerCase()) ? pages
    : /(法典|法|条例|办法)\s*第?[\d一二三四五六七八九十百千]/.test(text) ? law : undefined
  return [
    section('企业档案', '污染源', topicResults(text, answers.firms ?? []).filter(one => mayOpen(one.path))),
    section('统计', '功能', figureResults(text).filter(one => mayOpen(one.path))),
    // Whoever types the whole name of a page wants that page.
    ...all.some(one => one.may && one.title === text) ? [pages, offered] : [offered, ...topSection ? [topSection] : []],
    section('编号相符', '事项', [...matters(byNumber), ...names.filter(one => one.sort === '事项')]),
    section('相关内容', '事项', matters(related)),
    section('污染源', '污染源', sources),
    section('人员', '人员', names.filter(one => one.sort === '人员')),
    section('事项', '事项', matters(hits.filter(hit => !hit.byNumber && !related.some(other => other.id === hit.id)))),
    section('涉及的污染源', '污染源', concerned
      .map(({ id, name, count }) => namedResult({ kind: '企业', id, title: name, subtitle: `找到的事项中有 ${count} 件`, path: `/sources/${id}` }))
      .filter(one => !sources.some(other => other.key === one.key))),
    section('扫描件', '扫描件', names.filter(one => one.sort === '扫描件')),
    pages,
    law,
    section('帮助', '帮助', (answers.help ?? []).map(helpResult)),
  ].filter((each, at, sections) => each.results.length > 0 && sections.indexOf(each) === at)
}
