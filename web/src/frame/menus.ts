import type { Schemas } from '@/api/served'

const officerMenu = [
  '工作台 一源一档 一张图 监管名单 实时数据 超标督办 信访举报 检查任务 线索核查 检查笔录 整改复查 采样送检',
  '在办案件 文书送达 查封扣押 法规与裁量 专项行动 应急响应 证件与培训 装备台账 外部系统录入',
].join(' ')
const firmMenu = '工作台 待办事项 企业报送 一源一档 排污许可 自行监测 实时数据 超标督办 数据标记 自动留样 生产台账 非现场检查 在办案件 处罚公示 交办问题 企业帮扶'

/** The functions in the menu of each post, by their titles in the catalogue. Everything else is reached by 全部功能. */
const titles: Record<Schemas['Role'], string> = {
  enforcementOfficer: officerMenu,
  enforcementLead: `${officerMenu} 数据碰撞 数据导入 双随机抽查 检查计划 交办问题 空气质量 人员与排班 执法统计 执法统计年报 效能评估`,
  monitoringEngineer: '工作台 一源一档 数据导入 一张图 今日核实 实时数据 超标督办 数据标记 联网传输 视频监控 用电监控 值班值守 空气质量 地表水 预报预警 传输有效率 监控报告',
  supervisionOfficer: [
    '工作台 今日总览 一源一档 数据导入 排污许可 一张图 监管名单 自行监测 今日核实 实时数据 超标督办 值班值守 信访举报',
    '检查任务 线索核查 数据碰撞 双随机抽查 专项行动 交办问题 三监联动 执法统计 监控报告',
  ].join(' '),
  bureauLeader: '工作台 今日总览 一源一档 一张图 信访举报 检查任务 检查计划 在办案件 印章与签名 专项行动 应急响应 交办问题 空气质量 地表水 执法统计 效能评估 驾驶舱',
  legalReviewer: '工作台 一源一档 在办案件 法规与裁量 涉嫌犯罪移送 复议诉讼 文书核查 案件质量 法制审核 处罚公示 执法稽查 执法统计 执法统计年报 法规和规则 文书模板',
  caseReviewer: '工作台 一源一档 线索核查 检查笔录 在办案件 查封扣押 法规与裁量 文书核查 案件质量',
  officeClerk: '工作台 一源一档 数据导入 信访举报 检查任务 线索核查 在办案件 上报报表',
  superiorReader: '工作台 今日总览 一源一档 一张图 实时数据 超标督办 信访举报 检查任务 在办案件 交办问题 空气质量 执法统计 效能评估 驾驶舱',
  gridWorker: '工作台 待办事项 检查任务 线索核查 网格巡查',
  systemAdministrator: '工作台 待办事项 开通向导 系统设置 法规和规则 对外接口 消息通道 系统健康',
  securityAdministrator: '工作台 待办事项 人员与排班 机构名录 开通向导 账号与岗位 对外接口',
  auditAdministrator: '工作台 账号与岗位 审计记录',
  enterprise: firmMenu,
  enterpriseClerk: firmMenu,
  police: '工作台 涉嫌犯罪移送',
  prosecutor: '工作台 涉嫌犯罪移送',
  thirdParty: '第三方上报',
  guestOfficer: '受邀参加的行动',
}

export const menuOf = (role: Schemas['Role'] | null | undefined) => (role ? titles[role].split(' ') : [])
