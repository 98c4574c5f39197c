/** An everyday act that the search offers to those who may open its page and have its `permission`. */
export interface Act {
  word: string
  /** The page that is the act's form or has its button. */
  path: string
  /** Everyday words for the act or for what it makes, with spaces between them. */
  also: string
  /** What the act needs beyond the permission of its page. */
  permission?: string
  /** The label of the button that opens the form. */
  button?: string
  /** For an act on an existing file: how to go on from the list at `path`. */
  choose?: string
}

const byButton = (word: string, path: string, permission: string | undefined, also: string, button = word): Act => ({ word, path, permission, also, button })
const byPage = (word: string, path: string, also: string): Act => ({ word, path, also })
const onFile = (word: string, path: string, permission: string, also: string, choose: string): Act => ({ word, path, permission, also, choose })

export const acts: readonly Act[] = [
  byButton('新建任务', '/tasks', 'dispatchTasks', '检查 现场检查 派单 派任务 派发 派人'),
  byButton('登记举报', '/complaints', 'takeComplaints', '投诉 信访 来电 来信 来访 工单'),
  byPage('导入举报工单', '/complaints/import', '投诉 热线 导入工单 导入投诉 导入12345 导入12369'),
  byPage('登记线索', '/clues/new', '违法线索 上报问题 发现问题'),
  byPage('导入上级交办', '/clues/import', '导入线索'),
  onFile('提请立案', '/clues?state=confirmed', 'investigateCases', '案件 提出立案 立案申请 办案', '请选择已查实的线索，再点击“提出立案”'),
  onFile('当场处罚', '/clues?state=confirmed', 'investigateCases', '简易程序 现场处罚', '请打开已查实的线索，再点击“当场处罚”'),
  onFile('登记采样', '/cases?state=investigating', 'investigateCases', '取样 样品 采样记录', '请打开案件，再点击“登记采样情况”；现场采样在手机端的检查笔录中登记'),
  onFile('制作询问笔录', '/cases?state=investigating', 'investigateCases', '询问笔录 调查询问笔录', '请打开案件，再点击“制作询问笔录”'),
  onFile('试算罚款', '/discretion', 'readCases', '算罚款 计算罚款 罚多少', '请查找违法行为，再点击“试算”'),
  onFile('登记监测结果', '/samples', 'handleTasks', '监测报告 检测报告 检测结果 化验结果 样品', '请选择样品，再点击“登记结果”'),
  onFile('登记缴款', '/fines?state=owing', 'executeDecisions', '缴费 交罚款 缴罚款 缴纳罚款 收款', '请打开待缴的案件，再点击“登记缴款”'),
  byPage('导入缴款', '/fines/import', '对账 银行流水'),
  byButton('新增企业', '/sources', 'keepSources', '污染源 排污单位 建档 企业档案'),
  byPage('导入企业', '/sources/import', '导入污染源 导入许可证'),
  byPage('导入历史数据', '/past/import', '导入案件 补录 历史案件'),
  byButton('准备双随机抽查', '/draws', 'dispatchTasks', '抽查 摇号 抽取 双随机', '准备抽查'),
  byButton('编制检查计划', '/year-plans', 'dispatchTasks', '计划 年度计划', '编制计划'),
  byButton('新建专项行动', '/campaigns', 'dispatchTasks', '行动 专项检查', '新建行动'),
  byButton('登记交办问题', '/problems', 'checkOrders', '督察问题 问题清单', '列入清单'),
  byButton('调取材料', '/material-requests', 'checkOrders', '要材料 调取资料'),
  byButton('应急接报', '/emergencies', 'standDuty', '事故 突发事件 演练 启动响应', '接报或演练'),
  byButton('申报回避', '/recusals', undefined, '回避'),
  byButton('编制监控报告', '/reports', 'writeReports', '报告 简报', '编制报告'),
  byButton('编制年报', '/yearly-reports', 'publish', '年报 年度报告'),
  byButton('新建看板', '/analysis', undefined, '看板 仪表盘'),
  byButton('登记装备', '/equipment', 'keepEquipment', '装备 设备 仪器'),
  byButton('安排培训', '/training-sessions', 'runTraining', '培训班'),
  byButton('新增人员', '/people', 'managePeople', '执法人员 队员 同事'),
  byButton('新建账号', '/accounts', undefined, '用户 帐号 账户 开账号'),
  byPage('登记数采仪', '/monitors/new', '联网 监测设备'),
  byButton('填报台账', '/ledgers', 'markData', '生产台账'),
  byButton('提出咨询', '/help-requests', 'answerOrders', '帮扶 预约帮扶'),
  byPage('填写自查表', '/self-audits/new', '企业自查'),
  byPage('修改密码', '/password', '口令 改口令 修改口令 换密码 更改密码'),
]

export const verbs = /^(我要|我想|怎么|怎样|如何|在哪里?)?(新建|新增|添加|增加|创建|登记|录入|填写|发起|安排)?(一[个件条家次])?/

/** The acts that a text asks for, the one that it names in full first. After a verb such as 新建, a longer name of the thing is understood too. */
export function findActs(text: string): Act[] {
  const whole = text.replace(/[\s？?]/g, '')
  const thing = whole.replace(verbs, '')
  const isMeant = ({ word, also }: Act) => [whole, thing].some(part => part.length > 1 && word.includes(part))
    || [word.replace(verbs, ''), ...also.split(' ')].some(name => (thing === whole ? thing === name : thing.endsWith(name)))
  return acts.filter(isMeant).sort((a, b) => Number(b.word === whole) - Number(a.word === whole))
}

/** Presses a button of the open page as soon as it is drawn, unless the user leaves first. No address does this, so a link cannot press a button. */
export async function pressWhenShown(label: string) {
  const [path, until] = [location.pathname, Date.now() + 15_000]
  while (location.pathname === path && Date.now() < until) {
    const button = [...document.querySelectorAll<HTMLElement>('#content button')].find(one => one.textContent.trim() === label)
    if (button) return button.click()
    await new Promise(resolve => setTimeout(resolve, 100))
  }
}
