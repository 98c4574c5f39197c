import type { Schemas } from '@/api/served'
import { functionAt, type OfficeFunction } from '@/frame/functions'

export interface FirstStep { path: string, word: string, why: string }

const step = (path: string, word: string, why: string): FirstStep => ({ path, word, why })
const sources = step('/sources', '查看一源一档', '可先核对辖区内企业的档案。')
const overview = step('/overview', '查看今日总览', '可先了解辖区今日情况。')
const transfers = step('/transfers', '查看移送的案件', '可查看生态环境部门已移送的案件。')

/** The suggested first step for each role. Third parties and guests have home pages of their own. */
export const firstSteps: Partial<Record<Schemas['Role'], FirstStep>> = {
  enforcementOfficer: step('/clues/new', '登记线索', '如巡查中发现问题，可先登记为线索。'),
  enforcementLead: step('/sources', '选择企业安排检查', '如需安排日常检查，请打开企业档案，点击“派发检查”。'),
  monitoringEngineer: step('/links', '查看联网情况', '可先查看各企业的数采仪是否在线。'),
  supervisionOfficer: sources,
  officeClerk: step('/complaints', '登记信访举报', '收到热线工单、来信或来访时，请在“信访举报”中登记。'),
  bureauLeader: overview,
  superiorReader: overview,
  legalReviewer: step('/discretion', '核对裁量基准', '可先核对本地适用的裁量基准是否已录入。'),
  caseReviewer: step('/cases', '查看在办案件', '可先了解正在调查的案件。'),
  systemAdministrator: step('/backups', '检查备份', '可先确认最近一次备份是否成功。'),
  securityAdministrator: step('/accounts', '核对账号与岗位', '可先核对各人员的岗位是否与当前分工一致。'),
  auditAdministrator: step('/audit', '查看操作记录', '可先查看最近的登录和操作记录。'),
  gridWorker: step('/grids', '开始网格巡查', '巡查中发现问题时，请在“网格巡查”中上报。'),
  police: transfers,
  prosecutor: transfers,
}

/** Suggests what a post can do while it has no pending work. A function that is locked or switched off is never suggested. */
export function firstStepOf(role: Schemas['Role'], functions: readonly OfficeFunction[]) {
  const usableFunctions = functions.filter(one => !one.off).map(one => ({ ...one, pages: one.pages.filter(page => page.may) }))
  return [firstSteps[role], sources].find(one => one && functionAt(usableFunctions, one.path))
}
