import { get } from '@/api/client'

/** The demo's simulator takes a complaint about this enterprise all the way to the published decision. */
export const firm = '商州平湖矿业'

export interface Stop {
  title: string
  text: string
  /** Its page in the console. */
  path: string
  /** Its page on the public site. */
  outside?: string
}

const decisionCode = 'DOC25'

/** The pages of that matter in their order; none until its decision is published. */
export async function findStops(readsPublicity: boolean): Promise<Stop[]> {
  const [complaints, decisions] = await Promise.all([get('/api/complaints', { q: firm }), get('/api/public/decisions', { q: firm })])
  for (const complaint of complaints.items) {
    if (!complaint.clueId) continue
    const clue = await get(`/api/clues/${complaint.clueId}`)
    const record = clue.inspections.find(one => one.state === 'sealed')
    if (!clue.taskId || !clue.caseId || !record) continue
    const { papers } = await get(`/api/cases/${clue.caseId}`)
    const decision = papers.find(one => one.code === decisionCode)
    const published = decisions.items.find(one => one.number === decision?.number)
    if (!decision || !published) continue
    return [
      { title: '群众举报', path: `/complaints/${complaint.id}`, text: `有人打热线反映${firm}扬尘。受理、核查和答复都在这一页上，举报人的身份不显示。` },
      { title: '成为线索', path: `/clues/${clue.id}`, text: '受理的举报自动成为线索，系统开始计算立案期限。负责人初核以后发起检查。' },
      { title: '派人检查', path: `/tasks/${clue.taskId}`, text: '任务派给两名证件有效的执法人员。办理记录里写着每一步是谁、在什么时候办的。' },
      { title: '封存笔录', path: `/inspections/${record.id}`, text: '执法人员记下现场的情况，和当事人一起签名。笔录封存以后不能修改，立案时自动成为证据。' },
      { title: '立案办理', path: `/cases/${clue.caseId}`, text: '案件依次经过调查、审查、告知和决定，缺了法定步骤就办不下去。往下可以看到证据、期限和文书。' },
      { title: '作出决定', path: `/papers/${decision.id}`, text: '局领导作出决定时，系统用案卷里的事实、证据和条款写成决定书，并编上文号。' },
      {
        title: '向社会公开',
        path: readsPublicity ? `/publication/${published.id}` : `/papers/${decision.id}`,
        outside: `/public/decisions/${published.id}`,
        text: '系统隐去个人信息，经人核对后公开，群众不用登录就能查到。',
      },
    ]
  }
  return []
}
