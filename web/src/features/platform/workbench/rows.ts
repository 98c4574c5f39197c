import type { Schemas } from '@/api/served'
import { shortName } from '@/features/monitoring/latest/latest'
import { readClock } from '@/ui/clock'
import { dateText, dayText, plainText, spanText, toMillis } from '@/ui/format'

export type Item = Schemas['InboxItem']

/** One row of 我的待办: a matter, or several of one cause. */
export interface Row {
  key: string
  items: Item[]
  lead: string
  about: string
  /** The button's label. `path` is its link; `many` names the action to take on all items at once, and an empty `many` means the usual action. */
  word: string
  path?: string
  many?: string
  /** Day of the visit, set where it is more informative than the step's deadline. */
  on?: string
}

/** What a row shows in place of its button: the step that it waits for, its state, or the day on which its step begins. */
export type Shows = 'step' | 'state' | 'start'

/** A section with `folded` hides its rows at first, and shows that note. */
export interface Section { title: string, count: number, rows: Row[], shows?: Shows, folded?: string }

// Splits a title into its leading number and the rest. A space within brackets does not end the number.
const numberedTitle = /^(?!\S*（[^\s）]*\s)([^\s：]*[〔\d][^\s：]*)\s+(.*)$/s

/** The party that an item is about: its title without the number. */
export const whoseOf = (item: Pick<Item, 'title'>) => shortName(plainText(numberedTitle.exec(item.title)?.[2] ?? item.title))

/** The problem. An item that states no problem uses its title. */
export const leadOf = (item: Item) => plainText(item.matter ?? whoseOf(item))

/** The party concerned, and then the problem. */
export function headOf(item: Item) {
  if (!item.matter) return whoseOf(item)
  const [whose, matter] = [whoseOf(item), leadOf(item)]
  // Title and matter of a complaint both begin with its kind, and the title of a case ends with its cause.
  const kind = /^[^：]+：/.exec(matter)?.[0] ?? ''
  if (kind && whose.startsWith(kind)) return `${whose.slice(kind.length)}（${kind.slice(0, -1)}）：${matter.slice(kind.length)}`
  const party = shortName(whose.split(matter.slice(0, 4))[0]!.trim())
  return party ? `${party}：${matter.replace('：', '，')}` : matter
}

/** The last day of the step, the origin, the sender and the item's number. */
export function aboutOf(item: Item) {
  const tag = item.tag && !item.from.includes(item.tag) && !item.matter?.includes(item.tag) ? item.tag : ''
  const lastDay = item.dueAt && dayText(toMillis(item.dueAt) - 1)
  const limit = item.optional ? `可${lastDay ? `在${lastDay}前` : ''}${item.step}，无异议则无需办理` : lastDay && `期限${lastDay}`
  const parts = [limit, tag, item.from, numberedTitle.exec(item.title)?.[1]]
  return plainText(parts.filter(part => part && part !== item.matter).join(' · '))
}

export function waitedText(item: Item, now: number) {
  const since = toMillis(item.arrivedAt)
  // For some matters only the day of arrival is known; their time is the first instant of that day.
  const sameDay = dateText(since - 1) !== dateText(since) && dateText(since) === dateText(now)
  return sameDay ? '今天' : `已等 ${spanText(Math.max(60_000, now - since))}`
}

/** The deadline label of an item. An item without a deadline shows how long it has waited. */
export function clockOf(item: Item, now: number) {
  if (!item.dueAt) return { state: 'none' as const, word: waitedText(item, now) }
  const { state, word } = readClock(item.dueAt, now)
  return { state, word: word.replace('临近，', '') }
}

export const isLate = (item: Item, now: number) => Boolean(item.dueAt) && toMillis(item.dueAt!) < now

/** The steps that the rows stand for, each as an item of its own. */
export const allStepsOf = (items: readonly Item[]) => items.flatMap(item => [{ ...item, others: [] }, ...item.others])

const dueMillis = (item: Item) => (item.dueAt ? toMillis(item.dueAt) : Number.MAX_SAFE_INTEGER)
export const byDeadline = (a: Item, b: Item) => dueMillis(a) - dueMillis(b)
export const pickedOf = (item: Item) => ({ id: item.id, name: headOf(item), path: item.path })
export const isUpkeep = (item: Item) => item.type === 'equipment' && Boolean(item.dueAt)

/** The errand for which a step takes the user out of the office; undefined for office work. */
export function errandOf({ step, group }: Pick<Item, 'step' | 'group'>) {
  if (/^(制作并)?送达/.test(step)) return '送达'
  if (/^(暗查|(登记)?复查|回头看)/.test(step)) return '复查'
  if (step === '取样') return '取样'
  return group === 'visit' || group === 'accept' || step === '检查点位' ? '检查' : undefined
}

const buttons: Record<string, string> = {
  到达现场: '查前准备', 完成笔录并反馈: '提交反馈', 重新检查或补充反馈: '补充反馈', 作出非现场检查结论: '作出结论', 制作并送达事先告知书: '事先告知',
  '登记原案卷的证据、依据和裁量': '登记原案卷', '决定解除、延长或维持': '作出决定', '解除场所、设施的查封': '解除查封',
}
export function buttonOf(item: Pick<Item, 'step'>) {
  const word = buttons[item.step] ?? item.step.replace(/^期满后/, '').split(/[、（]/)[0]!
  return word.length > 0 && word.length <= 6 ? word : '去办理'
}

/** The leading act of a step, for a narrow cell. A step that waits for the end of a period keeps its whole name. */
export const shortStepOf = (item: Pick<Item, 'step'>) =>
  (item.step.length <= 6 || item.step.startsWith('期满后') || buttonOf(item) === '去办理' ? item.step : buttonOf(item))

export function tally(names: string[], unit: string) {
  const counts = new Map<string, number>()
  for (const word of names) counts.set(word, (counts.get(word) ?? 0) + 1)
  return [...counts].map(([word, count]) => `${word} ${count} ${unit}`).join('，')
}

const OF_OTHERS = '通常由其他岗位办理'
const LATER = 'later'

// Outside enforcement work, three or more items awaiting the same step also share one row; otherwise they would crowd out the enforcement matters.
const SAME_STEP = 'same-step'
const MIN_BUNDLE = 3
const enforcementTypes = ['task', 'clue', 'complaint', 'problem', 'case', 'order']

function describeBundle(items: Item[], alike: string, on?: string): Omit<Row, 'key' | 'items'> {
  const [first, count] = [items[0]!, items.length]
  const tags = tally(items.map(item => item.tag ?? item.kind), '项')
  const names = `${[...new Set(items.map(whoseOf))].slice(0, 3).join('、')}${count > 3 ? '等' : ''}`
  const tag = items.every(item => item.tag === first.tag) ? first.tag : undefined
  if (alike === LATER) return { lead: `${count} 项检查安排在今日之后，最早 ${dayText(on!)}`, about: tags, word: '查看排班', path: '/tasks/week', on }
  if (alike === SAME_STEP) {
    const lead = items.every(item => item.matter && item.matter === first.matter) ? `${leadOf(first)}，共 ${count} 件` : `${first.kind} ${count} 件，等待${first.step}`
    return { lead, about: names, word: '逐件办理', path: first.path }
  }
  if (alike === 'accept') return { lead: `${count} 项新任务`, about: tags, word: '全部接受', many: 'accept' }
  if (alike === 'review') return { lead: `${count} 家未发现问题`, about: `${names} · 核验前随机抽取若干家，请先打开查看`, word: '批量核验', many: 'finish' }
  if (alike === 'close') return { lead: `${count} 家未发现问题，已核验`, about: names, word: '批量办结', many: 'close' }
  if (alike.startsWith('send:')) {
    const path = `/${first.tag === '双随机' ? 'draws' : 'campaigns'}/${alike.slice('send:'.length)}`
    return { lead: `${count} 项${first.tag}任务尚未派发`, about: names, word: '去派发', path }
  }
  if (first.type === 'complaint') {
    const kinds = tally(items.map(item => leadOf(item).split('：')[0]!), '件')
    return { lead: `${count} 件新到的${/^\d/.test(tag ?? '') ? ` ${tag} 工单` : '信访举报'}：${kinds}`, about: '先打开期限最近的一件', word: '受理并派发', path: first.path }
  }
  if (first.type === 'problem') return { lead: `${count} 个问题尚未交办`, about: names, word: '批量交办', many: '' }
  return { lead: `${leadOf(first)}，共 ${count} 件`, about: names, word: `批量${buttonOf(first)}`, many: '' }
}

// Steps of a case whose forms show all the information needed to fill them in.
const formsOfCases = ['签署机构意见', '案件审查', '制作并送达事先告知书', '复核陈述申辩', '通知听证', '登记听证笔录', '法制审核', '送达决定书']

/** The path of the form that a row's button opens. The row's title opens the matter itself. */
export function formPathOf({ type, step, path }: Pick<Item, 'type' | 'step' | 'path'>) {
  if (type === 'task' && /^(重新)?派发$/.test(step)) return `${path}?act=dispatch`
  if (type === 'clue' && step === '提出立案') return `${path}/case`
  const opensForm = type === 'case' ? formsOfCases.includes(step) : type === 'field-sample' && step === '登记结果'
  return opensForm ? `${path}#next-step` : path
}

export function single(item: Item, on?: string): Row {
  const word = buttonOf(item)
  const about = [item.ofAnotherPost && OF_OTHERS, word !== item.step && item.step, aboutOf(item)].filter(Boolean).join(' · ')
  return { key: `${item.kind}${item.id}`, items: [item], lead: headOf(item), about, word, path: formPathOf(item), on }
}

export function plainSection(title: string, items: readonly Item[], shows?: Shows, folded?: string): Section[] {
  const rows = items.map(item => (shows ? { ...single(item), about: aboutOf(item) } : single(item)))
  return rows.length ? [{ title, count: rows.length, rows, shows, folded }] : []
}

/** The work of a team: what is late, and then one section for each kind. */
export function byKind(items: readonly Item[], now: number) {
  const titleOf = (item: Item) => (isLate(item, now) ? '已逾期' : item.kind)
  return [...new Set(items.map(titleOf))].flatMap(title => plainSection(title, items.filter(item => titleOf(item) === title), 'step'))
}

/** `visits` holds the days of the user's own visits, by task. */
interface Days { now: number, today: string, visits?: ReadonlyMap<string, string> }

// Matters of one cause share a row. Each site of today keeps a row of its own.
function bundle(items: readonly Item[], { now, today, visits }: Days): Row[] {
  const dayOf = (item: Item) => (errandOf(item) ? visits?.get(item.id) : undefined)
  function bundleKindOf(item: Item) {
    const day = dayOf(item)
    if (day && day <= today) return undefined
    if (day && item.group === 'visit' && !isLate(item, now)) return LATER
    const isCrowded = !enforcementTypes.includes(item.type ?? '') && items.filter(one => one.kind === item.kind && one.step === item.step).length >= MIN_BUNDLE
    return item.alike ?? (isCrowded ? SAME_STEP : undefined)
  }
  const bundles = new Map<string, Item[]>()
  for (const item of items) {
    const key = bundleKindOf(item) ? `${item.kind} ${item.step} ${bundleKindOf(item)}` : `${item.kind}${item.id}`
    bundles.set(key, [...bundles.get(key) ?? [], item])
  }
  return [...bundles].map(([key, same]) => (same.length === 1
    ? single(same[0]!, dayOf(same[0]!))
    : { key, items: same, ...describeBundle(same, bundleKindOf(same[0]!)!, same.map(dayOf).sort()[0]) }))
}

/** Groups the to-dos into outside and office work, keeping their order, and folds what is not counted. Every item is in exactly one row. */
export function gather(items: readonly Item[], days: Days, coming: readonly Item[] = []): Section[] {
  const own = items.filter(item => !item.ofAnotherPost && !item.optional)
  const [outside, inside, later] = [own.filter(errandOf), own.filter(item => !errandOf(item)), coming.filter(item => !isUpkeep(item))]
  const section = (title: string, some: Item[]) => (some.length ? [{ title, count: some.length, rows: bundle(some, days) }] : [])
  return [
    ...section('外出办理', outside),
    ...section(outside.length ? '局内办理' : '待您办理', inside),
    ...plainSection('可选事项', items.filter(item => !item.ofAnotherPost && item.optional)),
    ...plainSection('未到办理时间', later, 'start', later[0] && `最近一件：${whoseOf(later[0])}，${dayText(later[0].arrivedAt)}起办理`),
    ...plainSection(OF_OTHERS, items.filter(item => item.ofAnotherPost), undefined, '不计入待办，您也可以办理'),
  ]
}

/** What the heading says after the overdue count. `total` is the server's count of to-dos, of which `toSign` and `items` are loaded. */
export function headlineOf(total: number, toSign: readonly Item[], items: readonly Item[], { now, today, visits }: Days) {
  const blocked = toSign.filter(item => item.group === 'depart').length
  if (toSign.length) return `${toSign.length} 件待您签批${blocked ? `，其中 ${blocked} 项检查签批后才能出发` : ''}`
  const own = items.filter(item => !item.ofAnotherPost && !item.optional)
  const lastDayOf = (item: Item) => (item.dueAt ? dateText(toMillis(item.dueAt) - 1) : undefined)
  // The row of a campaign stands for an unknown number of sites.
  const errands = own.filter(item => errandOf(item) && item.type !== 'campaign')
  const sites = new Set(errands.filter(item => (visits?.get(item.id) ?? lastDayOf(item) ?? '~') <= today).map(whoseOf))
  if (sites.size) return `今日有 ${sites.size} 处现场待检查`
  const dueToday = own.filter(item => !isLate(item, now) && lastDayOf(item) === today).length
  return dueToday ? `${dueToday} 件今天到期` : total ? `共 ${total} 件待办` : '暂无待办事项'
}
