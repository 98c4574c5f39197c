const needs = {
  restitution_owed: '有财物或证件应当返还',
  officers: '两名承办人的执法证件有效', decision_served: '处罚决定已送达', money_owed: '有款项未缴清', nothing_owed: '没有未缴的款项',
  late_fee_owed: '有加处罚款未缴', order_term_over: '责令改正的期限已届满', duty_open: '有罚款以外的义务未履行', unperformed: '有义务未履行',
  goods_held: '有仍在查封、扣押的财物', only_unclaimed_fee_owed: '只欠未经催告或决定的加处罚款', demolition_ordered: '已责令拆除',
  goods_confiscated: '决定没收非法财物', demand_running: '在催告期间', demand_over: '催告期已经届满', not_stayed: '没有中止或停止执行',
  not_with_court: '尚未申请法院执行', never_contested: '当事人未复议、未起诉', contest_over: '复议、起诉期限已届满', court_time_open: '在申请法院执行的期限内',
  deferral_granted: '已批准延期或分期缴纳', party_is_person: '当事人是公民', party_is_organisation: '当事人是法人或其他组织', ordinary_case: '不是当场处罚',
}

/** Chinese words for the values in `law/recorded-steps`, by field. */
const stepValues: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  case_states: {
    filing: '立案审批', not_filed: '不予立案', filed: '已立案', filing_revoked: '撤销立案', investigating: '调查取证', suspended: '中止调查', terminated: '终止调查',
    under_review: '案件审查', notified: '事先告知', hearing: '听证', legal_review: '法制审核', collective: '集体讨论', decided: '已作决定', served: '已送达',
    in_execution: '执行中', demanded: '已催告', court: '申请强制执行', no_penalty: '不予处罚', closed: '已结案', transferred: '已移送', revoked: '决定已撤销',
  },
  needs,
  states: { Seized: '查扣中', Overdue: '超期应解除', Unapproved: '待补办审批', Unclaimed: '逾期未领' },
  within: { court_reconsider: '对法院裁定申请复议' },
  type: {
    seizure: '查封扣押', paragraphs: '长文字', day: '日期', moment: '时间', money: '金额', choice: '单选', tick: '勾选', names: '两人以上的姓名', law: '法律条文',
  },
  form: { decision: '决定书', notice: '通知书', letter: '函件', record: '记录' },
  from: { act: '办理之日', service: '送达之日', closing: '结案之日' },
  effects: {
    stay_enforcement: '暂停催告和强制执行', waive_late_fee: '减免加处罚款', end_enforcement: '核销未缴的款项', impose_late_fee: '确定加处罚款',
    collect_on_site: '可按当场收缴入账', perform_duties: '其他处罚已履行', dispose_of_goods: '没收的财物已处理', rectify_for_party: '已代为改正',
    leave_duties_to_court: '由法院执行', set_refusal_aside: '不按法院不予受理或不予执行的裁定处理', tell_bank_of_deferral: '已通知收缴机构',
  },
}

/** The word for such a value. The needs of a choice stand under the text of that choice, so any field may hold a need. */
export const wordOfStepValue = (field: string, value: string): string | undefined =>
  new Map(Object.entries({ ...needs, ...new Map(Object.entries(stepValues)).get(field) })).get(value)
