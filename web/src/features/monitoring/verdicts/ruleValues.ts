const seizureGrounds = {
  'toxic': '排放有毒物质', 'protected-area': '在保护区违法排污', 'sludge': '排放工业污泥', 'evasion': '逃避监管', 'after-accident': '突发事件后未停产停排',
  'other-by-law': '其他法定情形', 'severe-pollution': '严重污染', 'severe-harm': '严重污染环境、破坏生态',
}

/** Chinese words for the values that law files write in English. */
const commonWords: Readonly<Record<string, string>> = {
  ...seizureGrounds,
  true: '是', false: '否', null: '无', yes: '是', no: '否', none: '无', any: '不限', other: '其他', all: '全部',
  hour: '小时', day: '日', month: '月', year: '年', minute: '分钟', quarter: '季度', air: '废气', water: '废水', text: '文字', yes_no_na: '是、否、不适用',
  posts: '编制使用', presence: '在岗', certificates: '持证', training: '岗位培训', schooling: '学历', majors: '专业', equipment: '标配装备',
  eight_hours: '8小时', zero: '得0分', skip: '不参与评查', either: '由评查人判断',
  plan: '方案完成率', capture: '数据捕集率', control: '盲样满意率', audit: '质量核查得分率', choice: '选择', number: '数值', photo: '照片', video: '录像',
  convalescent: '0类区', residential: '1类区', commercial: '2类区', industrial: '3类区', roadside: '4a类区', railside: '4b类区', paddy: '水田', orchard: '果园',
  field: '其他农用地', sensitive_land: '第一类建设用地', other_land: '第二类建设用地', energy: '按能量', activity: '按氢离子活度', never: '不取平均', noise: '噪声', groundwater: '地下水',
  soil: '土壤', ecology: '生态质量', greenhouse: '温室气体', hydrocarbons: '非甲烷总烃', persons: '按人数', agency: '每个机构', office: '每间办公室', demand: '按需要',
  'blue': '蓝色', 'yellow': '黄色', 'orange': '橙色', 'red': '红色', 'green': '绿色', 'memory': '待核对原文', 'second-hand': '转引', 'published': '已公布',
  'enterprise': '企业', 'county': '县级', 'city': '市级', 'province': '省级', 'ministry': '生态环境部', 'exceeded': '超标', 'warning': '预警',
  'dioxin': '二噁英类', 'degC': '℃', 'degree': '度', 'count/L': '个/L', 'mg/m3': 'mg/m³', 'ngTEQ/m3': 'ngTEQ/m³', 'yuan': '元', 'tonnes': '吨', 'times': '倍数',
  'calibration': '校准', 'verification': '校验', 'evidence': '证据', 'interview': '询问笔录', 'record': '检查笔录', 'report': '报告', 'decision': '决定', 'party': '当事人',
  'facts': '违法事实', 'basis': '依据', 'penalty': '处罚', 'data': '监测数据', 'correction': '改正情况', 'repeats': '违法次数', 'seizure': '查封扣押', 'hearing': '听证',
  'solid': '固体废物', 'radiation': '辐射', 'industry': '企业事业单位', 'building-site': '施工工地', 'inspection-station': '机动车检验机构', 'nuclear': '核技术利用单位',
  'river-outfall': '入河排污口', 'water-source': '饮用水水源地', 'livestock': '畜禽养殖场', 'restaurant': '餐饮单位', 'plot': '建设用地地块', 'reserve': '自然保护地',
  'river-reach': '河段', 'ammonia-reductant': '使用氨水或尿素脱硝', 'existing-cfb': '现有循环流化床锅炉', 'w-flame': 'W型火焰炉膛锅炉', 'wax-printing': '蜡染',
  'exceedance': '超过排放标准', 'over_total': '超过总量控制指标', 'exceedance_or_total': '超标或超总量', 'evaded_supervision': '逃避监管', 'sudden_event': '突发事件',
  'toxic_exceedance': '有毒物质超标', 'toxic_multiple': '有毒物质超标达到规定倍数', 'earlier_limit': '此前已被责令限制生产', 'earlier_penalties': '此前多次受处罚',
  'stop_defied': '拒不停产或者擅自恢复生产', 'relapse_found': '解除后又实施同一违法行为', 'closing_article': '条文规定可以停业、关闭',
  'low-fluoride': '位于低氟地区', 'coal-or-oil': '燃煤或燃油的炉窑', 'count/100mL': '个/100mL',
  'antimony': '锑', 'arsenic': '砷', 'cadmium': '镉', 'chromium': '铬', 'cobalt': '钴', 'copper': '铜', 'lead': '铅', 'manganese': '锰', 'mercury': '汞', 'nickel': '镍',
  'silver': '银', 'thallium': '铊', 'vanadium': '钒', 'zinc': '锌', 'device': '监测设备', 'cems-maintenance': '烟气监测系统维护', 'device-fault': '设备故障',
  'calibration_missed': '未按期校准校验', 'constant_value': '数据恒值、零值', 'day_exceeded': '日均值超标', 'day_warning': '日均值预警', 'false_mark': '涉嫌虚假标记',
  'flow_in_stop': '停运期间有排放', 'hour_dispatch': '小时均值超过限值', 'hour_exceeded': '小时均值超标', 'hour_warning': '小时值预警', 'implausible_mark': '标记与数据不符',
  'link_abnormal': '联网异常', 'low_temperature': '炉温多次偏低', 'low_temperature_day': '当日炉温不达标', 'maintenance_over': '维护超时', 'persistent_hours': '小时均值多次超标',
  'persistent_violation': '多次超标', 'quota_running_out': '豁免时段预警', 'total_exceeded': '超总量', 'total_running_out': '总量预警', 'unmarked_gap': '数据缺失未标记',
  'work_in_ordered_stop': '责令停产期间生产', 'yyyy-MM-dd': '年-月-日', 'yyyy/MM/dd': '年/月/日',
}

const weights = {
  '5 x min': '下限的5倍', '2 x min': '下限的2倍', '20% of max': '上限的20%', '50% of max': '上限的50%', '< average': '低于上下限的平均数',
  '= average of min and max': '上下限的平均数', '>= average of min and max': '不低于上下限的平均数',
}
const knownFacts = {
  complaints: '投诉次数', days: '持续天数', gas_flow: '烟气流量', multiple: '超标倍数', permit: '许可管理类别', plant_flow: '污水处理厂排水量', water_flow: '排水量', harm: '危害后果',
  age: '行为时的年龄',
  decibels: '超标分贝数', area: '面积', tonnes: '危险废物数量', investment: '总投资额', disposal_cost: '处置费用', assessment: '环评文件类别', stage: '建设进程',
}

const evidenceKinds = {
  appraisal: '鉴定意见', audio_visual: '视听资料', party_statement: '当事人陈述', site_record: '现场笔录', testimony: '证人证言',
  documentary: '书证', physical: '物证', electronic: '电子数据',
}

/** Chinese words for values, valid only within the given field. */
const wordsByField: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  suggests: { tampering: '疑似人为干预', maintenance: '运维问题' },
  day_mean: { 'flow-weighted': '按流量加权平均', 'plain': '算术平均' },
  valid_flags: { N: 'N（正常）', T: 'T（超测量上限）' },
  state_marks: {
    'start-up': '启炉', 'grid-connection': '并网（供能）', 'feeding': '投料', 'kiln-drying': '烘窑（点火）', 'start': '开机', 'shut-down': '停炉',
    'disconnection': '解列', 'feed-stop': '止料', 'fault': '故障', 'stopped': '停运', 'discharge-stop': '停排',
  },
  top_flag: { T: 'T（超测量上限）' },
  authority: { national: '国家标准', local: '地方标准', policy: '政策要求' },
  units: { any: '新建和现有', existing: '现有', new: '新建' },
  period: { hour: '小时均值', day: '日均值', instant: '瞬时值' },
  when: { built_before: '建设时间', division: '所在地区', trait: '设施特征', water_temperature_at_most: '水温' },
  change: { amended: '修改', replaced: '代替' },
  span: { standing: '现状', quarter: '本季度', year: '当年', plan: '规划期累计' },
  trust: { text: '原文核对', setting: '项目默认设定' },
  grade: { first: '一级', second: '二级', third: '三级' },
  yellow_join: { either: '有一项即可', both: '须同时具备' },
  element: { air: '大气', water: '水', agri: '农业', eia: '环评', service: '技术服务', waste: '固体废物', chemicals: '化学物质', climate: '气候', sea: '海洋' },
  elements: {
    'exceeded': '排放超过限值', 'intake': '灌溉取水点水质不达标', 'unfit': '废水不符合要求', 'substance': '物质的认定', 'over-limit': '电磁辐射超过限值', 'limit': '适用的限值',
    'valid': '监测数据有效', 'high-voc': '不属于低挥发性有机物含量的产品', 'substandard': '不符合标准', 'investment': '总投资额', 'voc': '产生挥发性有机物',
    'assessment-due': '应当报批环评文件', 'facility-due': '应当配套的设施', 'permit-due': '应当取得许可', 'monitoring-due': '负有监测义务',
  },
  regime: { code: '生态环境法典', pre_code: '法典以前的法律', regulation: '行政法规', local: '地方性法规、规章' },
  order: { shall: '应当', may: '可以' },
  if: { serious: '情节严重', defied: '拒不改正', harm: '造成后果', other: '其他情形' },
  by: { government: '报政府批准', issuer: '发证机关', other: '其他机关' },
  parties: { legal_person: '法人', other_organisation: '其他组织', individual_business: '个体工商户', natural_person: '自然人' },
  basis: {
    yuan: '按金额', yuan_per: '每台、每吨等', yuan_per_time: '每次', times_of: '倍数', times_of_disposal_cost: '处置费用的倍数', percent_of: '百分比',
    percent_of_total_investment: '总投资额的百分比',
  },
  fine_basis: {
    'percent_of_total_investment': '总投资额的百分比', 'times_of_disposal_cost': '处置费用的倍数', 'yuan_per_time': '元（每次）',
    'times_of_disposal_cost (floor 100000 yuan)': '处置费用的倍数（不足10万元的按10万元）', 'times_of_disposal_cost (floor 200000 yuan)': '处置费用的倍数（不足20万元的按20万元）',
  },
  hearing_possible: { by_amount: '视金额' },
  day_penalty: { 'yes (art 123(4))': '是（第123条第4项）' },
  limit_or_stop: { 'if refuses': '拒不改正时', 'if serious': '情节严重时', 'yes (shall)': '应当' },
  detention: { '治安管理处罚 by police': '由公安机关给予治安管理处罚' },
  materials: {
    application: '申请', clocks: '期限', course: '办理经过', gaps: '缺少证据的要件', hardship: '经济困难的证明', limitation: '追责期限', money: '应缴和已缴的款项', officers: '执法人员',
    papers: '文书', procedure: '程序', proposal: '理由', steps: '经过', terms: '应履行的内容', things: '物品', tracks: '其他措施和移送', persons: '有关人员',
  },
  evidence: { copy: '复印件', sample: '采样' },
  part: { permits: '许可和手续', production: '生产情况', sampling: '采样', treatment: '治理设施' },
  measure: {
    absolute: '绝对误差', relative: '相对误差', relative_error: '相对误差', span_drift: '量程漂移', zero_drift: '零点漂移', again_in_alert: '预警期间再次违法',
    again_toxic: '再次排放有毒物质', intake_hours: '取水中断的小时数', protected_area: '重点保护区域', closing: '停业关闭', exemption: '可以不予实施', limit: '限制生产', stop: '停产整治',
    certificate_gain: '虚假证明文件的违法所得', again_certified: '再次提供虚假证明文件', many_certificates: '虚假证明文件数量较大', cheating_tools: '检验作弊的程序、工具',
  },
  value: {
    agency_code: '处罚机关代码', cause: '案由', confiscated: '没收金额', credit_code: '统一社会信用代码', decided_on: '决定日期', fine: '罚款金额', identity_kind: '证件类型',
    identity_number: '证件号码', kinds: '处罚种类', party_class: '当事人类别', published_on: '公示日期', remark: '备注', representative: '法定代表人', result: '处罚内容',
    shown_until: '公示截止日期', number: '文号', agency: '处罚机关', licence: '暂扣或者吊销的证件',
  },
  calendar: { calendar: '自然日', calendar_no_shift: '自然日，不顺延', clock: '按时刻', rate: '按比率', working: '工作日' },
  count_start: { exact_time: '自当时', next_day: '自次日', previous_day_backwards: '自前一日倒算', same_date: '对应日' },
  kind: { extend: '延长', instead: '改用', restart: '重新起算', crime: '涉嫌犯罪移送', daily: '按日连续处罚', detention: '移送行政拘留', no_penalty: '不予处罚' },
  reason: {
    appraisal: '鉴定', assessment: '评估', contact_impossible: '无法联系', crime_transfer: '涉嫌犯罪移送', determination: '认定', monitoring: '监测', public_notice: '公告',
    review: '复议或诉讼', suspension: '中止', test: '检测',
  },
  side: { outside: '其他机关', power: '对当事人的权力', agency: '本机关' },
  unit: { percent_per_day: '每日百分比' },
  floor: { statutory_min: '法定下限' },
  heavier: weights,
  lighter: weights,
  normal: weights,
  known_facts: knownFacts,
  known_fact: knownFacts,
  mode: { half_up: '四舍五入' },
  model: { expression: '公式', interval: '分档区间', percent_sum: '百分值累加' },
  multi: { max: '取最高的一档' },
  needs_collective_discussion: { beyond_bounds_only: '超出幅度时' },
  blocks_next_step: {
    'all later steps': '以后各步', 'archive': '归档', 'closes case': '结案', 'closing': '结案', 'court application': '申请法院强制执行', 'daily penalty': '按日连续处罚',
    'decision for exceedance cases': '超标案件的决定', 'decision where collective discussion is mandatory': '须集体讨论的决定',
    'decision where legal review is mandatory': '须法制审核的决定',
    'electronic service': '电子送达', 'execution': '执行', 'inspection': '检查', 'notice': '告知', 'review': '审查', 'starts clocks': '期限起算',
  },
  phase: {
    archive: '归档', closing: '结案', clue: '线索', compensation: '损害赔偿', correction: '责令改正', execution: '执行', filing: '立案', inspection: '检查', investigation: '调查',
    legal_review: '法制审核', measure: '配套措施', notice: '告知', report: '调查报告', review: '审查', service: '送达', summary: '当场处罚', transfer: '移送',
  },
  number_template: { '{prefix}{kind}〔{yyyy}〕{seq}号': '字头、文种〔年份〕序号' },
  effect: { 'exempt': '豁免', 'left-out': '不计入', 'reviewed-slots': '审核后计入', 'slots': '计入', 'invalid': '数据无效', 'stopped': '停运' },
  effects: { lighter: '从轻', may: '可以不予处罚', mitigated: '减轻', no_coercion: '不予强制', shall: '不予处罚' },
  of: { furnace: '焚烧炉' },
  severity: { doubtful: '存疑', note: '提示', breach: '违规' },
  beyond: { doubt: '列为存疑', judged: '照常判定' },
  incineration: { hazardous: '危险废物', waste: '生活垃圾' },
  level: { source: '生产设施' },
  counted_by: { factor: '每个因子' },
  window: { natural_month: '自然月' },
  merge: { natural_day: '按自然日' },
  conduct: { 'evasion': '逃避监管', 'exceedance': '超标', 'false-data': '数据造假', 'late-answer': '逾期反馈', 'open-case': '在办案件' },
  entry: { 'hazardous-waste': '危险废物', 'risk': '环境风险' },
  field: { level: '等级', review_by: '复核期限', valid_to: '有效期至' },
  type: { long: '长文字', url: '网址', phone: '电话' },
  method: { 'equal-period-before': '此前同等时长的数据', 'highest-before': '此前的最大值' },
  class: { dispatch: '事中调度', handling: '事后处理', warning: '事前预警' },
  state: {
    accepted: '已接受', dispatched: '已派发', feedback: '已反馈', initiated: '已发起', onSite: '已到现场', remote: '非现场检查', returned: '已退回', rework: '退回重办',
    triaged: '已研判', verified: '已核验',
  },
  evidence_kinds: evidenceKinds,
  kinds: evidenceKinds,
  material: { findings: '鉴定和认定意见', goods: '涉案物品清单', pictures: '照片和录像', sampling: '采样记录', sketch: '现场示意图' },
  need: { always: '必备', if_any: '有则附', or_explained: '没有的须说明' },
  shown_by: { identity: '身份证明', site: '现场材料', verdict: '超标判定', violation: '违法行为的认定' },
  keys: {
    'ends-as-it-falls': '浓度回落时标记即结束', 'fault-after-forecast': '预警之后标记故障', 'flag-other': '与数据标记不符', 'flow-on': '仍有流量', 'maintenance-long': '维护时间过长',
    'order': '标记顺序不合理', 'oxygen-low': '氧含量偏低', 'same-hour-daily': '每天同一时段', 'stopped-hot': '停运而温度仍高',
  },
  reasons: {
    'furnace-low': '炉温不达标', 'furnace-low-warning': '炉温预警', 'incinerator-hour': '焚烧设施小时均值超过限值', 'mark-late': '逾期标记', 'persistent': '多次超标',
    'persistent-hours': '小时均值多次超标', 'total-exceeded': '超总量', 'total-warning': '总量预警', 'unmarked': '数据缺失未标记', 'upkeep-beyond': '维护超时',
    'upkeep-warning': '维护时长预警', 'work-in-stop': '责令停产期间生产',
  },
}

/** The Chinese word for a value of the given field; undefined if there is none. */
export const wordOfValue = (field: string, value: string): string | undefined => getOwn(getOwn(wordsByField, field) ?? {}, value) ?? getOwn(commonWords, value)

// Looks up own properties only, because a bureau's file may contain any word, including a name that every object inherits.
const getOwn = <T>(words: Readonly<Record<string, T>>, key: string) => (Object.prototype.hasOwnProperty.call(words, key) ? words[key] : undefined)

const formatArticles = (numbers: string) => `第${numbers.replace(/,/g, '、').replace(/-/g, '至')}条`

/** Translates the English parts of citations and remarks in law files into Chinese. */
export const citedInChinese = (text: string) => text
  .replace(/ ?\barts? (\d+(?:[,-]\d+)*)/g, (_, numbers: string) => formatArticles(numbers))
  .replace('(2nd para)', '第2款').replace('(3rd para)', '第3款').replace(' service section', '关于送达的规定').replace('local practice', '地方做法')
  .replace('calculation rule: ', '计算方法：').replace('; weights illustrative', '；权重是示例')
