import { get } from '@/api/client'
import phoneScreens from '../../../../../docs/images/field-app.png'

/** The demo's simulator takes a complaint about this enterprise all the way to the closed case. */
export const firm = '商州平湖矿业'
/** The simulator takes a sample at this enterprise, whose result leads to a case. */
const sampledFirm = '商南秦川药业'

export interface Stop {
  title: string
  text: string
  /** The stop's page in the console. */
  path: string
  /** A link to a related page outside the console. */
  outside?: { href: string, word: string }
  picture?: { src: string, alt: string }
}

const decisionCode = 'DOC25'
const firstOf = (list: string, { items }: { items: { id: string }[] }) => items[0] ? `${list}/${items[0].id}` : list

/** The tour's stops: the pages of that complaint in order, then a sample and the bureau's own detection. Empty until the decision is published. */
export async function findStops(readsPublicity: boolean): Promise<Stop[]> {
  const [complaints, decisions, hits, samples, orders] = await Promise.all([
    get('/api/complaints', { q: firm }), get('/api/public/decisions', { q: firm }), get('/api/cross-hits', { q: 'X14' }),
    get('/api/samples', { q: sampledFirm }), get('/api/orders', { trigger: 'hour_exceeded', size: 1 }),
  ])
  // Opens a hit on hazardous waste manifests, because those need the least explanation.
  const crossCheck = `/cross-checks${hits.items[0] ? `?hit=${hits.items[0].id}` : ''}`
  for (const complaint of complaints.items) {
    if (!complaint.clueId) continue
    const clue = await get(`/api/clues/${complaint.clueId}`)
    const record = clue.inspections.find(one => one.state === 'sealed')
    if (!clue.taskId || !clue.caseId || !record) continue
    const { papers } = await get(`/api/cases/${clue.caseId}`)
    const decision = papers.find(one => one.code === decisionCode)
    const published = decisions.items.find(one => one.number === decision?.number)
    if (!decision || !published) continue
    const outside = { href: `/public/decisions/${published.id}`, word: '在公开网站查看' }
    const publication = { title: '向社会公开', path: `/publication/${published.id}`, text: '系统隐去个人信息，经人工核对后公开，群众无需登录即可查询。', outside }
    return [
      { title: '群众举报', path: `/complaints/${complaint.id}`, text: `群众通过热线反映${firm}扬尘。上午受理，下午到场，举报人的身份不显示。` },
      {
        title: '携带手机到现场',
        path: `/tasks/${clue.taskId}`,
        text: '任务派发给两名持证执法人员，在手机上按清单检查、拍照、签名，无信号时也可使用。以下为另一次检查的手机画面。',
        outside: { href: '/field/', word: '打开手机端' },
        picture: { src: phoneScreens, alt: '手机上的现场发现、检查清单、示意图、责令改正和送达' },
      },
      { title: '封存笔录', path: `/inspections/${record.id}`, text: '执法人员按清单逐项检查，记录现场情况，与当事人一起签名。笔录封存以后不能修改，立案时自动成为证据。' },
      { title: '立案办理', path: `/cases/${clue.caseId}`, text: '案件经过调查、审查和告知，陈述申辩期满后作出决定，缴款后结案。缺少法定步骤时无法继续办理。' },
      {
        title: '作出决定',
        path: `/papers/${decision.id}`,
        text: '局领导作出决定时，系统根据案卷中的事实、证据和条款生成决定书并编号。本例为打印后盖章，也可使用电子印章。',
        outside: readsPublicity ? undefined : outside,
      },
      ...readsPublicity ? [publication] : [],
      {
        title: '从采样到立案',
        path: firstOf('/samples', samples),
        text: '多数企业没有在线监控，超标案件从采样开始。监测结果只需登记一次，系统对照该排放口的限值判定，生成告知书，立案时自动带入。',
      },
      { title: '在线监控', path: '/readings/latest', text: '重点排污单位的数采仪实时上报数据。系统逐项对照限值，需要关注的排放口排在最前。' },
      { title: '超标督办', path: firstOf('/orders', orders), text: '判定超标后，系统自动向企业发出督办单。企业限期反馈，监管人员核查，超标属实则转为线索。' },
      { title: '数据碰撞', path: crossCheck, text: '把其他部门和系统的表格放在一起比对，不一致的记录列在这里，经人核实后转为线索。' },
    ]
  }
  return []
}
