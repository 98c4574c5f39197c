import type { Schemas } from '@/api/served'

/** The columns of 全部功能. */
export const groups = [
  '我的工作', '污染源', '在线监控', '信访举报', '执法检查', '案件办理', '专项工作', '环境质量', '队伍管理', '统计分析', '系统管理',
] as const
export type Group = typeof groups[number]

/**
 * A page answers one question. It shows the first of its addresses that the post may open, and below that the leading rows of the others, which are lists.
 * Each list opens in full at its own address.
 */
export interface DeclaredPage {
  /** Without a name the page is called what its first address is called. */
  name?: string
  paths: string[]
}

/** A function as it is declared. The permission of each address is given in its route, and so is the title of each but the first. */
export interface Declared {
  /** The title of its first address. */
  title: string
  /** The first one that the post may open is opened, and the others are linked at its top. */
  pages: DeclaredPage[]
  /** The addresses of all its pages. */
  paths: string[]
  /** Other names that a bureau uses for the function. */
  also: string[]
  /** The function disappears when the bureau switches this part off. */
  part?: Schemas['Part']
}

/** Each page is written as its name, if it has one, and its addresses. */
function declareFunction(title: string, written: string[], also: string, part?: Schemas['Part']): Declared {
  const isPath = (word: string) => word.startsWith('/')
  const pages = written.map(page => page.split(' ')).map(words => ({ name: words.find(word => !isPath(word)), paths: words.filter(isPath) }))
  return { title, pages, paths: pages.flatMap(page => page.paths), also: also.split(' '), part }
}

/** Every function of the console. */
export const catalogue: Record<Group, Declared[]> = {
  我的工作: [
    declareFunction('我的待办', ['/'], '工作台 我的工作台 首页 主页 我的任务 我要办的 待办事项 待办 已办 在办 收件箱 逾期 抄送 催办'),
    declareFunction('今日总览', ['/overview'], '总览 概况 态势 今日情况', 'monitoring'),
    declareFunction('企业报送', ['/submissions /receipts'], '报送 签发 回执'),
    declareFunction('更正和撤回记录', ['/corrections'], '更正 撤回 改错 填错 登记错误 重复登记 已撤回'),
    declareFunction('修改密码', ['/password'], '改密码 修改密码 换密码 改口令'),
    declareFunction('消息订阅', ['/messages/mine'], '消息 短信 通知 提醒'),
    declareFunction('时限一览', ['/time-limits', '/calendar'], '期限 法定期限 节假日 工作日 调休'),
  ],
  污染源: [
    declareFunction('一源一档', ['/sources', '/entries'], '污染源 企业 一企一档 企业档案 排污单位 监管对象 环评 排放口 排口 产污环节 档案条目 证照到期'),
    declareFunction('排污许可', ['/permits', '证后监管 /permit-reports /permit-gaps /permit-missing'], '许可事项 许可证 排污许可证 执行报告 证后监管 按证检查 无证排污 分类管理名录'),
    declareFunction('一张图', ['/map'], '地图 污染源地图 分布图 GIS'),
    declareFunction('监管名单', ['/listings'], '正面清单 监督执法正面清单 特殊监管 重点排污单位 重点单位 白名单 黑名单'),
    declareFunction('自行监测', ['/self-monitoring /manual-results /self-monitoring/units'], '信息公开 手工监测 监测方案 自测 监督性监测'),
    declareFunction('信用评价', ['/credit /disclosures'], '环保信用 信用等级 环境信息披露 依法披露', 'credit'),
    declareFunction('第三方机构', ['/third-parties'], '运维单位 检测机构 环评单位 弄虚作假 中介机构'),
    declareFunction('移动源', ['/vehicles'], '机动车 柴油货车 非道路移动机械 尾气 检验机构', 'vehicles'),
    declareFunction('企业标签', ['/labels /case-labels'], '智慧标签 分类 分级分类'),
    declareFunction('数据导入', ['/sources/import /past'], '导入 批量导入 表格导入 Excel 历史数据 历史案件 旧系统'),
  ],
  在线监控: [
    declareFunction('今日核实', ['/morning /data-questions /findings /reminders /balances /doubts', '/self-check'],
      '异常数据 数据异常 异常发现 数据造假 疑似造假 核实 研判 物料衡算 数据质疑 公众监督', 'monitoring'),
    declareFunction('实时数据', ['/readings/latest', '/readings', '/amounts /flow-bases'], '在线监控 在线监测 自动监控 自动监测 最新数据 历史数据 曲线 小时数据 排放量 CEMS', 'monitoring'),
    declareFunction('导入监测数据', ['/readings/import'], '省平台 国发平台 导出表 小时报表 日报表 历史监测数据 自动导入', 'monitoring'),
    declareFunction('超标督办', ['/orders', '/verdicts /verdict-changes', '/orders/statistics /cards'], '电子督办 督办单 超标 超标报警 预警 黄牌 红牌', 'monitoring'),
    declareFunction('数据标记', ['/marks /quality-checks /interventions', '/marks/desk'], '标记 停运 故障 校准 比对 质控 数据审核 有效性', 'monitoring'),
    declareFunction('联网传输', [
      '/links', '缺数与补传 /gaps /outages /backfill /unjudged /device-flags', '/packets /quarantine /conversations',
      '/logger-enrolments /logger-keys', '/coverage',
    ], '数采仪链路 入网管理 激活 换钥 掉线 断线 离线 联网 补传 报文 212 反控', 'monitoring'),
    declareFunction('视频监控', ['/cameras /cameras/clips'], '摄像机 摄像头 视频 实时画面 录像 黑屏 国标 28181', 'monitoring'),
    declareFunction('用电监控', ['/meters /meters/violations /control-orders'], '用电 电量 工况 分表计电 治污设施 停限产', 'power'),
    declareFunction('垃圾焚烧', ['/incineration'], '焚烧厂 炉温 装树联', 'incineration'),
    declareFunction('自动留样', ['/samplers'], '留样与台账 超标留样 采样器', 'monitoring'),
    declareFunction('生产台账', ['/ledgers'], '燃煤量 进水量 填报台账', 'monitoring'),
    declareFunction('值班值守', ['/duty /duty/roster /duty/handovers /alarm-conditions'], '值班 值守 排班 交接班 报警 警情', 'watch'),
    declareFunction('模型库', ['/model-library /model-blind-spots', '/model-results', '/model-budget', '/model-tuning', '/portraits'],
      '模型研判 算法 阈值 误报 企业画像 大数据', 'monitoring'),
  ],
  信访举报: [
    declareFunction('信访举报', ['/complaints', '/complaints/monthly', '/rewards'], '信访办理 投诉 举报 信访 12345 12369 热线 工单 群众反映 来信 来访 答复 有奖举报 奖金'),
  ],
  执法检查: [
    declareFunction('检查任务', ['/tasks'], '任务 现场检查 执法任务 派单 派发 日常检查 移动执法'),
    declareFunction('线索核查', ['/clues', '/sightings /third-party-findings', '移送与协查 /clue-transfers /assist-requests', '/clues/ledger'],
      '线索 问题线索 违法线索 上报问题 协查 线索移送 移送函 现场发现 补办审批 第三方辅助执法 第三方巡查 环保管家'),
    declareFunction('数据碰撞', ['/cross-checks /cross-hits', '/cross-checks/import'], '数据比对 大数据 联单 危废 未验先投 机动车检验 检测机构造假 图斑'),
    declareFunction('检查笔录', ['/inspections', '/notebooks /recordings'], '笔录 现场检查笔录 勘察笔录 现场记录 检查记录 执法记录仪 全过程记录 录像'),
    declareFunction('整改复查', ['/rechecks /site-orders /problems'], '复查 责令改正 限期整改 后督察 回头看 问题清单 监督帮扶 督察 督察整改 交办 销号 约谈 挂牌督办 整改台账'),
    declareFunction('采样送检', ['/samples'], '采样 样品 送样 执法监测 检测报告 监测报告'),
    declareFunction('非现场检查', ['/remote-checks /material-requests'], '非现场执法 远程检查 调取材料 无感执法'),
    declareFunction('双随机抽查', ['/draws'], '双随机 双随机一公开 随机抽查 摇号 抽取 定向抽查'),
    declareFunction('检查计划', ['/year-plans /visits', '/tasks/matters'], '年度计划 年度检查计划 执法计划 涉企检查 检查频次 扫码入企 检查事项'),
    declareFunction('检查排序', ['/target-ranks /target-lists'], '精准检查 风险排序 检查名单 精准执法', 'monitoring'),
    declareFunction('网格巡查', ['/grids', '/grids/tree'], '三级网格 网格 网格员 网格化 巡查', 'grids'),
    declareFunction('检查清单', ['/checklists'], '检查表 检查单 检查要点 表单'),
  ],
  案件办理: [
    declareFunction('在办案件', ['/cases /my-cases', '当场处罚和按日计罚 /spot-penalties /daily-fines', '/clocks'], '案件 行政处罚 处罚 立案 办案 简易程序 听证 告知 案件台账 询问笔录'),
    declareFunction('文书送达', ['/service /phone-services /announcements', '/paper-numbers'], '送达 送达回证 公告送达 文书 文号'),
    declareFunction('印章与签名', ['/stamp-requests /countersignatures /official-seals', '/signing-keys', '/signature'], '电子印章 用印 盖章 公章 签章 用印登记簿 手写签名 证书'),
    declareFunction('查封扣押', ['查封、保存和限产 /seizures /preservations /curbs', '/measures'], '配套办法 行政强制 查封到期 扣押到期 查封期限 解除查封'),
    declareFunction('法规与裁量', ['/discretion', '/causes', '/statutes'], '法律法规 法条 法规库 自由裁量 裁量基准 罚款计算 案由 免罚清单 首违不罚'),
    declareFunction('罚款缴纳', ['/fines /linked-measures'], '执行与催告 罚款 罚没台账 缴款 催告 强制执行 分期 加处罚款'),
    declareFunction('涉嫌犯罪移送', ['/transfers /transfer-demands /detention-transfers /referrals', '赔偿、专案和其他事项 /damage-claims /special-cases /recorded-steps'],
      '移送 移送衔接 两法衔接 行刑衔接 公安 检察'),
    declareFunction('复议诉讼', ['/remedies /undone-decisions'], '行政复议 行政诉讼 应诉'),
    declareFunction('文书核查', ['/paper-checks'], '文书检查 文书校对 决定书 告知书 评查意见 省系统 条款引用'),
    declareFunction('案件质量', ['/case-quality', '/file-reviews /review-rounds'], '案卷 评查 三项制度'),
    declareFunction('案卷归档', ['/case-volumes /archive-transfers'], '归档 电子档案 档案包 档号 全宗号 保管期限 移交 四性检测'),
    declareFunction('法制审核', ['/legal-reviews'], '法审 重大执法决定 合法性审核'),
    declareFunction('处罚公示', ['/publication /typical-cases /my-penalties', '信用报送和修复 /credit-batches /credit-repairs /joint-letters'], '双公示 决定公开 信息公开'),
  ],
  专项工作: [
    declareFunction('专项行动', ['/campaigns /exam-sites'], '专项检查 专项执法 绿色护考 交叉执法 排查'),
    declareFunction('受邀参加的行动', ['/guest-points'], '异地执法 跨区域执法 外地人员'),
    declareFunction('应急响应', ['/emergencies /alert-modes'], '应急 突发环境事件 应急监测 事故 战时'),
    declareFunction('执法普法', ['/outreach /outreach-materials'], '普法 谁执法谁普法 普法材料 宣传册'),
    declareFunction('企业帮扶', ['/help-requests /self-audits /lessons'], '帮扶 咨询 送法入企 企业自查 企业培训', 'help'),
    declareFunction('重污染天气', ['/episodes /emission-cuts'], '应急减排 减排清单 错峰生产 秋冬防', 'ambient'),
    declareFunction('三监联动', ['/linkage'], '监管监测监察 测管联动 联动'),
    declareFunction('执法动态', ['/outings', '/joint-sessions /resolutions'], '指挥调度 轨迹 定位 会商', 'command'),
    declareFunction('责任清单', ['/duties'], '任务分解 目标责任 重点工作'),
  ],
  环境质量: [
    declareFunction('空气质量', ['/air'], '环境质量 大气 AQI PM2.5 优良天数 空气站', 'ambient'),
    declareFunction('地表水', ['/water'], '水质 断面 河流 水环境 水站', 'ambient'),
    declareFunction('声土壤生态', ['/elements'], '噪声 土壤 地下水 生态质量', 'ambient'),
    declareFunction('预报预警', ['/forecast-board', '/official-forecasts /forecast-warnings', '/forecast-comparison'], '预报 会商预报 空气预报', 'ambient'),
    declareFunction('污染溯源', ['/tracings /surveys /offsite-findings'], '溯源 走航 高值 遥感 无人机', 'ambient'),
    declareFunction('区县排名', ['/quality-ranks /quality-bulletins /dust-periods', '/quality-targets', '/emissions'], '排名 考核目标 通报 沙尘', 'ambient'),
    declareFunction('监测点位', ['/sites /site-suspects /data-releases', '/site-differences'], '点位和数据 站点 国控点 省控点 评价点 微站 倒挂 数据发布', 'ambient'),
    declareFunction('监测站', ['/laboratories /lab-samples /monitoring-plans', '质量控制 /blind-rounds /station-audits', '/monitoring-appraisals'],
      '实验室 资质认定 化验 盲样', 'laboratory'),
  ],
  队伍管理: [
    declareFunction('证件与培训', ['/own-training /qualifications /courses /exams', '/my-file'], '执法证 证件 换证 持证 培训 学时 学习 考试', 'training'),
    declareFunction('装备台账', ['/equipment /phones /equipment-library', '/equipment/lending', '/equipment-gaps /equipment-gaps/lines'],
      '装备借还 执法装备 设备 仪器 借用 标准化建设', 'equipment'),
    declareFunction('人员与排班', ['/tasks/week', '/people', '/staff-files /uniforms /mentorings'], '执法人员 人员 队员 通讯录 排班 花名册 人员库 制服'),
    declareFunction('部门名录', ['/departments'], '外部门 公安 住建 城管 水利 乡镇政府 检察院 单位别名'),
    declareFunction('机构名录', ['/organisations /model-units', '/establishments'], '机构与编制 机构 单位 部门 大队 分局 编制 规范化建设'),
    declareFunction('培训班', ['/training-sessions /training-orders', '/training-demand', '题库和成绩 /exam-questions /sittings'], '培训组织 题库 出题 阅卷', 'training'),
    declareFunction('练兵比武', ['/drills /scene-runs', '/scenes', '/training-bases'], '大练兵 比武 实训 竞赛', 'training'),
    declareFunction('回避申报', ['回避与免责 /recusals /exemptions'], '利害关系 免责 容错'),
    declareFunction('专家库', ['/experts /expert-invitations'], '专家 专家咨询 论证', 'experts'),
    declareFunction('执法稽查', ['/oversights /oversight-findings'], '稽查 执法监督 层级监督', 'appraisal'),
  ],
  统计分析: [
    declareFunction('执法统计', ['/analysis', '定时报告和调度表 /board-issues /canvasses'], '自助分析 执法台账 台账 统计 报表 月报 执法数据 调度 看板 仪表盘 图表 自定义首页 执法工作年报'),
    declareFunction('执法统计年报', ['/yearly-reports'], '行政执法统计年报 年报 年度报告 执法数据公开'),
    declareFunction('效能评估', ['/evaluation', '/evaluations /improvements', '/indicators'], '考核 绩效 评估 执法效能 指标', 'appraisal'),
    declareFunction('传输有效率', ['/rates'], '传输率 有效率 有效传输率 完整率', 'monitoring'),
    declareFunction('监控报告', ['/reports'], '日报 周报 简报 监控月报', 'monitoring'),
    declareFunction('驾驶舱', ['/screen'], '大屏 指挥大屏 领导驾驶舱', 'command'),
    declareFunction('外部系统录入', ['/entering /outside-entries', '/outside-systems'], '重复填报 补录 国发平台 省执法系统 互联网+监管 案件办理信息系统 抄录', 'upward'),
    declareFunction('数据上报', ['/upward-batches /returned-rows /parcels', '/open-data'], '上报 省平台 部平台 报送上级 数据共享 跨省移送 协作单位', 'upward'),
    declareFunction('上报报表', ['/upward-forms'], '填表 月报表 季报表 上级表格 Excel表格', 'upward'),
  ],
  系统管理: [
    declareFunction('开通向导', ['/opening /rehearsals', '/opening/place', '/opening/agency', '/opening/people'], '初始化 开通 上线 行政区划 机关信息'),
    declareFunction('系统设置', ['/settings'], '设置 参数 配置 功能开关 停用模块'),
    declareFunction('账号与岗位', ['/accounts /access-review', '/enterprise-accounts', '/sign-in-policy', '/identity-service', '/roles', '/data-keys'],
      '账号 用户 权限 角色 重置密码 口令 单点登录'),
    declareFunction('管理员兼任', ['/small-office /small-office/acts'], '三员分立 兼任 批准岗位 管理员的操作'),
    declareFunction('法规和规则', ['/rules', '/local-rules /rule-drafts', '/case-conditions', '目录与字典 /checks /dictionaries'], '排放标准 限值 地方标准 规则 规则确认 字典'),
    declareFunction('文书模板', ['/paper-templates', '/paper-series'], '模板 文书格式 红头'),
    declareFunction('对外接口', ['/api-keys /webhooks', '/relays', '/suppliers', '/interface'], '接口 对接 转发 接口密钥 API'),
    declareFunction('消息通道', ['/messages/channels /messages/records'], '短信平台 企业微信 钉钉 邮件'),
    declareFunction('审计记录', ['/audit /evidence /assistant-calls'], '日志 操作记录 审计和存证 证据核验 智能助手 大模型 人工智能 AI'),
    declareFunction('系统健康', ['/system-health /system-alarms', '/jobs /facts', '/backups /damaged-blocks'], '备份与健康 恢复 运行状况 运维 磁盘'),
  ],
}

/** The function that has this address. */
export const declaredWith = (path: string) => Object.values(catalogue).flat().find(one => one.paths.includes(path))
