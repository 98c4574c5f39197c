import { verbs } from './acts'

interface Firm { id: string, title: string }

const listOf = (list: string) => ({ title }: Firm) => `${list}?q=${encodeURIComponent(title)}`
const partOf = (part: string) => ({ id }: Firm) => `/sources/${id}?part=${part}`

/** What can be asked about a firm, and the page that answers. */
const topics = [
  { title: '排污许可', words: '排污许可证?|许可证?|排污证', pathOf: ({ id }: Firm) => `/permits/${id}` },
  { title: '排放口和限值', words: '排放口|排污口|排口|限值|排放标准', pathOf: partOf('outlets') },
  { title: '监测设备', words: '(?:在线|自动)?监[测控]设备|在线设备|数采仪', pathOf: partOf('monitors') },
  { title: '实时数据', words: '(?:在线|自动|实时)(?:监[测控](?:数据)?|数据)|(?:监[测控]|排放)数据', pathOf: (firm: Firm) => `${listOf('/readings/latest')(firm)}&medium=all` },
  { title: '档案内容', words: '环评|验收|应急预案|危废|治理设施|档案', pathOf: partOf('entries') },
  { title: '附近地图', words: '地图|位置|在哪里?', pathOf: partOf('map') },
  { title: '案件', words: '案件|立案|(?:行政)?处罚(?:记录|决定书?)?|决定书', pathOf: listOf('/cases') },
  { title: '罚款和缴款', words: '罚款|缴款', pathOf: listOf('/fines') },
  { title: '检查记录', words: '(?:上一?次|最近的?(?:一次)?|历次)(?:现场)?检查(?:记录|时间|情况|是什么时候)?', pathOf: ({ id }: Firm) => `/sources/${id}?line=检查` },
  { title: '检查笔录', words: '(?:现场)?检查(?:记录|笔录)?|笔录', pathOf: listOf('/inspections') },
  { title: '检查任务', words: '(?:检查)?任务', pathOf: listOf('/tasks') },
  { title: '信访举报', words: '(?:信访举报|举报|投诉|信访)(?:记录)?', pathOf: ({ id }: Firm) => `/complaints?enterpriseId=${id}` },
  { title: '线索', words: '线索', pathOf: listOf('/clues') },
  { title: '超标督办', words: '超标(?:记录)?|督办单?', pathOf: listOf('/orders') },
]

/** Splits a text such as 同济水泥 许可证 or 同济水泥的案件 into the firm's name and the topic. A topic alone, or after a verb, names no firm. */
export function findTopic(text: string) {
  if (topics.some(topic => new RegExp(`^(${topic.words})$`).test(text.replace(verbs, '')))) return undefined
  for (const topic of topics) {
    const [, before, after] = new RegExp(`^(?:(.{2,}?)[\\s的]*(?:${topic.words})|(?:${topic.words})\\s+(.{2,}))$`).exec(text) ?? []
    const firm = before ?? after
    if (firm) return { ...topic, firm }
  }
  return undefined
}

const periods = { 本周: 'thisWeek', 上周: 'lastWeek', 上月: 'lastMonth', 本季度: 'thisQuarter', 上季度: 'lastQuarter', 去年: 'lastYear' }

/** The address that answers a question such as 本月检查了多少家; undefined for any other text. */
export function findFigures(text: string) {
  const plain = text.replace(/个/g, '').replace(/这/g, '本')
  const asksAmount = /[本上当][周月季]|[本今去全]年|(多少|几)[家件次起宗]|了多少|[次件宗家]数|数量|总额/.test(plain)
  if (!asksAmount || !/查|举报|投诉|信访|案|罚/.test(plain)) return undefined
  const period = Object.entries(periods).find(([word]) => plain.includes(word))?.[1]
  return period ? `/analysis?period=${period}` : '/analysis'
}
