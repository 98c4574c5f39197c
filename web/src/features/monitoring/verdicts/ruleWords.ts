/** Chinese words for the fields of law files, so that whoever compares a rule with its source reads a table and no JSON. */
export const ruleWords: Readonly<Record<string, string>> = {
  name: '名称', name_zh: '名称', code: '代码', codes: '代码', id: '编号', question: '检查项', note: '说明', say: '提示语', text: '文字', text_zh: '文字', remark: '备注',
  unit: '单位', units: '设施', period: '时段', pollutant: '污染物', limit: '限值', limits: '限值', value: '数值', values: '数值', category: '类别',
  categories: '类别', classes: '等级', class: '类型', medium: '介质', factor: '因子', factors: '因素', group: '分组', how: '方法', evidence: '证据',
  evidence_on_no: '不符合时取证', evidence_kinds: '证据种类', answer_type: '作答方式', violation_codes: '对应违法行为', causes: '案由', clause: '条款', article: '条文',
  title: '名称', issuer: '发布机关', document: '文号、标准号', source: '出处', authority: '依据', in_force_new: '新建企业施行', in_force_existing: '现有企业施行',
  reference_oxygen: '基准氧含量（%）', key: '关键项', keys: '关键项', verdict: '认定', effect: '效果', severity: '程度', weight: '权重', hours: '小时', minutes: '分钟',
  days: '天', day: '日', hour: '小时', month: '月', seconds: '秒', kind: '种类', measure: '计量', means: '含义', meaning: '含义', cure: '处理办法', state: '状态',
  manual: '手工监测', automatic: '自动监测', within: '期间', setting: '取值', answer: '答复', answers: '答复', answer_hours: '答复时限（小时）',
  answer_working_days: '答复时限（工作日）', level: '级别', levels: '级别', tolerance: '允许误差', outcome: '结果', result: '结果', trigger: '触发项', triggers: '触发项',
  copy_to: '抄送', recipient: '送达对象', after: '之后', before: '之前', from: '自', after_hours: '多少小时后', percent: '百分比（%）', share: '比例', multiple: '倍数',
  multiples: '倍数', count: '次数', times: '次数', reached: '达到', above: '高于', below: '低于', over: '超过', beyond: '超出', least: '至少', allowed: '允许',
  reasons: '事由', reason: '理由', when: '何时', baseline: '基准', quota_hours: '额度（小时）', quota_period: '额度周期', proof: '证明材料', review: '审核',
  counts_as: '视同', waits_for: '等待', colour: '颜色', colours: '颜色', follows: '其后可接', standards: '标准', options: '选项', choices: '选项', alternatives: '候选',
  required: '必填', industries: '行业', industry: '行业', items: '检查项', item: '检查项', shown_when: '何时询问', version: '版本', permit: '许可', control: '控制',
  consequence: '后果', steps: '环节', priority: '优先级', alert: '战时', rulings: '处理规则', rule: '规则', rows: '行', row: '行', grade: '档次', grades: '档次', min: '下限',
  max: '上限', basis: '依据', statutory: '法定幅度', statutory_circumstance: '法定情节', base_fine: '基准罚款', final_fine: '最终罚款', sum_percent: '合计百分比（%）',
  start_percent: '起点（%）', heavier: '从重', lighter: '从轻', normal: '一般', mitigated: '减轻', adjustments: '调整', rounding: '取整', province: '省份',
  example_only: '仅作示例', divisions: '适用区域', date: '日期', workday: '工作日', deadline_days: '期限（天）', deadline_hour: '截止钟点', interval: '间隔',
  intervals: '间隔', hour_limit: '小时限值', day_limit: '日限值', valid: '有效', valid_hours: '有效小时数', flag: '标记', flags: '标记', marks: '标记', number: '数值',
  photo: '照片', video: '录像', sample: '采样', interview: '询问', copy: '复印件', data: '数据', window: '时段', window_days: '时段（天）', oxygen: '氧含量',
  hour_is_evidence: '小时值可作证据', event_hours: '事件时长（小时）', differs: '差异', trait: '特征', account: '账户', accounts: '账户', missing_hours: '缺数（小时）',
  air: '废气', water: '废水', yes_no_na: '是、否、不适用',
  status: '状态', weekend: '周末', fixed_days: '固定日期的节日', yellow_share: '黄牌比例', yellow_join: '黄牌条件之间', air_factors: '废气因子', water_factors: '废水因子',
  correction_days: '整改天数', element: '要素', regime: '新旧法', valid_from: '施行', valid_to: '失效', fine_min: '罚款下限', fine_max: '罚款上限', fine_basis: '罚款基数',
  aggravated: '加重情形', person_fine_min: '个人罚款下限', person_fine_max: '个人罚款上限', hearing_possible: '可以听证', day_penalty: '可以按日连续处罚', limit_or_stop: '可以限产停产',
  detention: '可以行政拘留', crime_link: '涉嫌犯罪', successor_code: '法典中的对应项', trust: '可信度', law_article: '违反的条款', penalty_article: '处罚的条款',
  fine_base_floor: '基数下限', signs: '识别用语', words: '用语', answer_types: '作答方式', rising_hours: '连续上升（小时）', rising_near: '上升至限值的比例',
  reaches_within_hours: '预计多少小时内达到', forecast_share: '预计达到的比例', forecast_from_hour: '自几时起预计', forecast_least_hours: '至少有效小时',
  forecast_recent_hours: '依据最近几小时', sources: '来源', subcodes: '细分', elements: '要素', through: '至', back_to_last_passed: '追溯至上次合格', due: '到期',
  deadlines: '期限', event_from: '起算事件', event_to: '终止事件', calendar: '历法', count_start: '起算', side: '义务方', on_expiry: '届满后果', extensions: '延长',
  step: '次序', approver: '批准人', condition: '条件', pauses: '中止', body: '机关', model: '模型', only_max_known: '只有上限', only_min_known: '只有下限',
  cap_percent: '封顶（%）', multi: '可多选', max_percent_of_statutory_max: '不超过法定上限的（%）', floor: '最低', max_percent_of_statutory_min: '不超过法定下限的（%）',
  needs_collective_discussion: '须集体讨论', mode: '方式', documents: '文书', phase: '阶段', numbered: '编文号', seal: '盖章', needs_service: '需要送达', signatures: '签名',
  required_fields: '必填内容', blocks_next_step: '未完成不能进入下一步', number_template: '文号格式', number_word: '文号用字', off_share: '停机功率比例', idle_share: '空转功率比例',
  hysteresis_minutes: '状态保持（分钟）', holds_minutes: '持续（分钟）', unsynchronised_minutes: '不同步（分钟）', baseline_days: '基准天数', baseline_least_days: '基准至少天数',
  look_back_days: '回看天数', normal_share: '正常比例', covered_share: '数据覆盖比例', stop_share: '停产功率比例', limit_tolerance: '限产允许误差', partly_share: '部分落实比例',
  clue_again_days: '再次转线索的间隔（天）', longest_order_days: '指令最长天数', decimals: '小数位数', thresholds: '数额标准', division: '区划', person: '公民',
  organisation: '法人或者其他组织', inclusive: '含本数', furnace_celsius: '炉膛温度（℃）', low_slots_allowed: '允许低温次数', low_slots_warn: '低温提醒次数', day_factors: '日均值因子',
  particulate: '颗粒物', exempt_minutes: '豁免（分钟）', exceedance_days_a_month: '每月超标天数', quota_warn: '额度提醒比例', particulate_through: '颗粒物不超过', of: '对象',
  also_for: '也适用于', manual_only: '只手工监测', celsius: '温度（℃）', only_with_trait: '仅限特征', only_with_text: '适用条件', measured: '实测', incineration: '焚烧',
  device_marks: '设备标记', device_counts_as: '设备标记视同', future_minutes: '允许提前（分钟）', longest_days: '最长天数', usual_days: '通常天数', checks: '核查',
  within_minutes: '多少分钟内', oxygen_below: '氧含量低于', share_above: '比例高于', celsius_above: '温度高于', maintenance: '维护', calibration: '校准',
  minute_instants: '每分钟实时值个数', instants_share: '实时值比例', hour_minutes: '每小时有效分钟', day_hours: '每日有效小时', day_share: '每日有效比例', by_flow: '按流量加权',
  clue_from: '转线索的得分', patterns: '核查项', velocity_above: '流速高于', hours_air: '废气小时数', hours_water: '废水小时数', mean_change: '均值变化', mads: '离差倍数',
  near: '接近', dropped: '下降', low: '低值', over_share: '超过比例', z: '标准分', z_band: '标准分范围', distinct: '不同数值个数', chi_square: '卡方', range: '变化范围',
  oxygen_above: '氧含量高于', score_days: '计分天数', minutes_air: '废气分钟数', day_low: '日间低值', of_days: '天数范围', correlation: '相关系数', pairs: '因子对',
  power_share: '用电比例', production_share: '生产用电比例', treatment_share: '治理用电比例', cases: '情形', longest: '最长', level_change: '水平变化', slope_change: '斜率变化',
  range_times: '范围倍数', so2_low: '二氧化硫低值', so2_high: '二氧化硫高值', water_times: '废水倍数', errors: '误差', night_from: '夜间自', night_until: '夜间至',
  power_drop: '用电下降', high: '高值', points: '点数', flow_change: '流量变化', packets: '报文', counted_by: '计数对象', apart_minutes: '间隔（分钟）', keep_hours: '保存（小时）',
  keep_celsius: '保存温度（℃）', answer_minutes: '答复（分钟）', method: '方法', bands: '分档', capture_from: '捕集率自', run_hours_through: '运行小时至',
  median_factors: '取中位值的因子', silence: '断线', minimum_minutes: '最短（分钟）', order_after_minutes: '多少分钟后督办', merge: '合并',
  enterprise_answer_hours: '企业反馈（小时）', repeated_hours: '多次超标', repeated_hours_count: '多次超标次数', repeated_hours_window: '多次超标时段（小时）',
  hour_multiple_yellow: '小时值黄色倍数', day_multiple_red: '日均值红色倍数', warning_closes_after_hours: '预警自动关闭（小时）', missing_within_hours: '缺数多少小时内',
  mark_beside_days: '标记前后天数', escalate_at_percent: '升级的时限比例（%）', factor_normal: '一般任务的倍数', factor_urgent: '紧急任务的倍数', factor_critical: '特急任务的倍数',
  groups: '档案内容', has_outlets: '有排放口', key_unit: '重点排污单位（次/年）', other: '其他企业（次/年）',
  team: '每家检查人员（名）', load_factor: '每人次数的上浮系数', city: '市级', county: '县级', quarter_percent: '每季度比例（%）', per_inspector_year: '每名检查人员每年（家）',
  factor_alert: '预警期间的倍数', begun_before_arrival_hours: '笔录可早于到场（小时）', warn_shares: '提醒比例', check_hours_a_day: '核查的每日小时', check_factors: '核查的因子',
  check_flag: '核查的标记', target: '目标', in_time_hour: '次日几时前', missing_after_minutes: '多少分钟后算缺失', ask_again_after_hours: '多少小时后再补', verdicts: '判定',
  from_missing_hours: '缺数小时自', or_usual: '或者通常值', findings: '异常', doubts: '存疑', missed_checks: '漏做质控', valid_flags: '有效标记', top_flag: '首要标记',
  hour_valid_minutes: '小时有效分钟', flag_normal_share: '正常标记比例', day_mean: '日均值', day_valid_hours: '日有效小时', day_valid_share: '日有效比例',
  oxygen_undefined_from: '氧含量无法折算自', oxygen_air: '空气氧含量', mark_minutes_to_exempt: '豁免所需标记（分钟）',
  origins: '数据来源', has_industry: '有行业', has_credit_code: '有信用代码', entries: '条目', fields: '字段', field: '字段', type: '类型', example: '示例',
  full: '满分', objection_days: '异议期（天）', repair_months: '可申请修复（月）', deductions: '扣分项目', most: '最多', veto: '一票否决', measures: '联合奖惩措施',
  due_month: '次年截止月份', due_day: '次年截止日', conduct: '行为记录', entry: '档案条目', tag: '标签', rules: '计分项目',
  lists: '名单', short: '简称', months: '期限（月）', exempts_visit: '免除现场检查', yearly: '按年度公布', grounds: '不能列入的情形',
  named_by: '名称取自', pattern: '格式', hint: '提示', renew: '提前（天）', single: '只有一项', for: '适用于',
  claim_days: '领取天数', without_fine: '没有罚款时（元）', major_minutes: '重大以上（分钟）', urge_after: '逾期几天督办', summon_after: '逾期几天约谈',
  hand_over_after: '逾期几天移交', look_back_after: '销号几天后回头看', look_back_percent: '回头看比例（%）', goal: '目标', task: '任务', summary: '内容',
  lead: '牵头单位', support: '配合单位', alarm_to_task_hours: '报警到派任务（小时）', transfer_receipt_days: '移送签收（天）', transfer_outcome_days: '移送反馈（天）',
  urgent_from: '紧急自（分）', critical_from: '特急自（分）', key_unit_points: '重点单位（分）', repeat_days: '重复线索回溯（天）', repeat_clues: '此前线索（条）',
  repeat_points: '重复线索（分）', quarter_percents: '各季度比例（%）', matters: '事项', excess: '超标', times_over: '超标倍数', same_as: '同义的检查项',
  kinds: '源的种类', form: '表单', roles: '办理岗位',
}

/** The word of a field; a Chinese text has that of the field it puts into words. */
export const wordOf = (field: string) => ruleWords[field] ?? ruleWords[field.replace(/_zh$/, '')] ?? field

/** Fields that say the same in English beside their Chinese. */
export const isEnglish = (field: string, all: readonly string[]) => field.endsWith('_en') || all.includes(`${field}_zh`)

/** What stands in the head of every file and is shown above its content. */
export const headOfRule = new Set([
  'kind', 'id', 'title', 'issuer', 'document', 'clause', 'in_force_from', 'in_force_until', 'trust', 'origin', 'examples', 'note', 'corrects',
])

const said: Readonly<Record<string, string>> = {
  true: '是', false: '否', null: '无', hour: '小时', day: '日', month: '月', year: '年', air: '废气', water: '废水', text: '文字', yes_no_na: '是、否、不适用',
  choice: '选择', number: '数值', photo: '照片', video: '录像', minute: '分钟', quarter: '季度',
}

export const saidOf = (value: unknown) => said[String(value)] ?? String(value)
