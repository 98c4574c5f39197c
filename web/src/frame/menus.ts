import {
  Bell, ChatDotRound, Checked, Coin, Connection, DataAnalysis, DataLine, Document, DocumentChecked, Finished, Flag, Grid, Key, Lock, Monitor, Odometer,
  OfficeBuilding, Phone, Pouring, Promotion, Reading, RefreshRight, Setting, Stamp, Suitcase, Sunny, Switch, User, View, Warning,
} from '@element-plus/icons-vue'
import type { Component } from 'vue'
import type { Schemas } from '@/api/served'

/** An entry of the menu: a noun above the question that it answers. It opens the first address that the post may open, and the others are linked there. */
export interface MenuEntry { title: string, question: string, icon: Component, paths: string[] }

const entry = (title: string, question: string, icon: Component, paths: string): MenuEntry => ({ title, question, icon, paths: paths.split(' ') })

const work = entry('我的待办', '今天该办什么？', Finished, '/')
const complaints = entry('信访举报', '群众反映了什么？', Phone, '/complaints')
const inspections = entry('执法检查', '该查哪家，查得怎样？', DocumentChecked, '/tasks /inspections /clues /cross-checks /draws /year-plans /tasks/week')
const samples = entry('采样监测', '排放是否超标？', Pouring, '/samples /readings/latest /orders')
const rechecks = entry('整改复查', '问题是否已整改？', RefreshRight, '/rechecks')
const cases = entry('案件办理', '案件办到哪一步？', Suitcase, '/cases /spot-penalties /seizures /service /legal-reviews /fines /publication')
const campaigns = entry('交办与专项', '上级布置了什么？', Flag, '/problems /campaigns /duties')
const emergencies = entry('应急响应', '出了事故怎么处置？', Warning, '/emergencies /episodes')
const sources = entry('一源一档', '这家企业情况如何？', OfficeBuilding, '/sources /permits /map /listings /sources/import')
const laws = entry('法规与裁量', '依据哪条，该罚多少？', Reading, '/discretion /causes /statutes /paper-checks')
const figures = entry('统计报送', '办了多少，要报什么？', DataAnalysis, '/analysis /entering /upward-forms /yearly-reports /evaluation')

const overview = entry('今日总览', '辖区今天情况如何？', Odometer, '/overview /screen')
const doubts = entry('今日核实', '哪些数据可疑？', View, '/morning')
const monitoring = entry('在线监控', '当前排放是否超标？', Monitor, '/readings/latest /orders /marks /cameras /meters')
const watch = entry('值班值守', '有无报警要处置？', Bell, '/duty')
const ambient = entry('环境质量', '空气和水质如何？', Sunny, '/air /water /forecast-board')
const reviews = entry('案件审核', '案件是否合法规范？', Checked, '/legal-reviews /paper-checks /case-quality /oversights')
const transfers = entry('案件移送', '移送的案件进展如何？', Switch, '/transfers')
const opening = entry('开通向导', '启用前还需做什么？', Flag, '/opening')
const accounts = entry('账号与岗位', '谁有哪些权限？', Key, '/accounts')
const interfaces = entry('对外接口', '与哪些系统对接？', Connection, '/api-keys /messages/channels')

const enforcement = [work, complaints, inspections, samples, rechecks, cases, campaigns, emergencies, sources, laws, figures]
const leadership = [work, overview, complaints, inspections, cases, campaigns, emergencies, sources, monitoring, ambient, figures]
const firm = [
  work,
  entry('督办与核实', '有哪些情况需要说明？', Bell, '/orders /data-questions /verdicts /cards'),
  entry('监测数据', '排放是否达标？', DataLine, '/readings/latest /marks /self-monitoring /ledgers'),
  entry('整改与材料', '需要整改和提交什么？', RefreshRight, '/problems /material-requests /submissions'),
  entry('执法文书', '收到了哪些文书？', Document, '/my-cases /my-penalties'),
  entry('企业档案', '登记的信息是否准确？', OfficeBuilding, '/sources /permits /credit'),
  entry('咨询帮扶', '有问题向谁咨询？', ChatDotRound, '/help-requests'),
]

/** The menu of each role. Everything else is reached by 全部功能. */
const menus: Record<Schemas['Role'], MenuEntry[]> = {
  enforcementOfficer: enforcement,
  enforcementLead: enforcement,
  officeClerk: enforcement,
  bureauLeader: leadership,
  superiorReader: leadership,
  supervisionOfficer: [work, overview, doubts, monitoring, watch, complaints, inspections, campaigns, sources, figures],
  monitoringEngineer: [
    work, doubts, monitoring, entry('联网传输', '数据是否按时上传？', Connection, '/links /rates'), watch, ambient, sources,
    entry('监控报告', '需要报送哪些报告？', DataAnalysis, '/reports'),
  ],
  legalReviewer: [
    work, reviews, cases, transfers, entry('复议诉讼', '哪些案件需要应诉？', Stamp, '/remedies'), sources, laws,
    entry('规则与模板', '本局适用哪些规则？', Setting, '/rules /paper-templates'), figures,
  ],
  caseReviewer: [work, cases, reviews, inspections, sources, laws],
  gridWorker: [work, inspections, entry('网格巡查', '本网格巡查得怎样？', Grid, '/grids')],
  systemAdministrator: [
    work, opening, entry('系统设置', '启用了哪些功能？', Setting, '/settings /rules'), interfaces, entry('系统健康', '运行和备份是否正常？', Coin, '/system-health'),
  ],
  securityAdministrator: [work, opening, entry('人员与机构', '本局有哪些人员？', User, '/people /organisations'), accounts, interfaces],
  auditAdministrator: [work, entry('审计记录', '谁做过哪些操作？', Lock, '/audit'), accounts],
  enterprise: firm,
  enterpriseClerk: firm,
  police: [work, transfers],
  prosecutor: [work, transfers],
  thirdParty: [entry('第三方上报', '发现了哪些问题？', Promotion, '/third-party-findings')],
  guestOfficer: [entry('受邀参加的行动', '在哪里值守？', Flag, '/guest-points')],
}

/** The few people of a county's bureau share its work, and so have one menu. */
const sharedInCounty: readonly Schemas['Role'][] = ['bureauLeader', 'supervisionOfficer', 'legalReviewer', 'caseReviewer']
const isCounty = (division: string) => /^\d{4}(?!00)\d{2}/.test(division)

export interface MenuReader { role?: Schemas['Role'], division?: string, smallOffice?: boolean, noLoggers?: boolean }

export function menuOf({ role, division = '', smallOffice, noLoggers }: MenuReader) {
  if (!role) return []
  return (isCounty(division) && sharedInCounty.includes(role) ? enforcement : menus[role])
    // The overview mostly shows what loggers send.
    .filter(one => !(one === overview && noLoggers))
    // The head of a small office looks after what its administrators do.
    .map(one => (one === work && smallOffice ? { ...work, paths: [...work.paths, '/small-office'] } : one))
}
