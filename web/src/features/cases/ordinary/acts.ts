import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { numberText, today } from '@/ui/words'
import { causeBody, pickedOf, TYPED } from '../choosing/pick'
import { ownAsks } from './beside'
import { findingWords, harms, onlyHearingLeft, penaltyText, type CaseFileView, type Choices, type PaperRow } from './case'
import {
  among, area, body as serviceBody, cause, check, choice, confirm, date, file, files, findings, form, given, money, named, optional, people, person,
  radio, text, ticks, time, votes, type ActForm, type Field,
} from './fields'
import { rangeText } from './range'
import { reportForm } from './report'
import { ordinalOf, violationOf, type Violation } from './violations'

const reason = (label: string, hint?: string) => ({ reason: area(label, { hint }) })
const madeOn = () => date('提出日期', { start: today(), hint: '当面提交的填收到的日期，邮寄的填邮戳日期。' })
const discussion = (conclusion: string) => ({
  on: date('讨论日期', { start: today() }),
  place: text('地点', { start: '局会议室' }),
  votes: votes('参加人及表决（调查人员列席，不参与表决）'),
  recorderName: named('记录人', 'person'),
  conclusion: area('结论', { start: conclusion }),
})

const wordsOf = <Key extends string>(all: Record<Key, { word: string }>) =>
  Object.fromEntries(Object.entries<{ word: string }>(all).map(([key, { word }]) => [key, word])) as Record<Key, string>
const points = wordsOf(words.ProofPoint)

/** The form of every act the server offers on a case; acts with a page part of their own are not here. `send` takes the body where it goes;
 * `violation` is the number of the one that the act is done for. */
export function formOf(act: string, view: CaseFileView, offered: Choices, send = call, violation?: number): ActForm | undefined {
  const { case: it, clocks, debt } = view
  const at = `/api/cases/${it.id}` as const
  const limit = (key: string) => offered.limits[key]?.limit ?? '法定期限'
  const extended = clocks.find(clock => clock.key === 'decision' && !clock.doneOn)?.extensions.length ?? 0
  const longer = offered.limits.decision?.extensions[extended] ?? ''
  const officers = it.roles.filter(role => role.role === 'investigator')
  const leaver = officers.find(one => view.goal?.lacks.some(lack => lack.personId === one.personId))
  const bench = it.hearing && !it.hearing.recordedAt ? [{ name: it.hearing.chairName }, ...it.hearing.assessors] : []
  const facts = (one: Partial<Violation>) => ({
    facts: area('违法事实（时间、地点、行为、情节、后果）', {
      start: one.facts, draft: act === 'recordFacts' ? { caseId: it.id, field: 'facts', violation } : undefined,
    }),
    place: text('违法地点', { start: one.place }),
    actFrom: date('违法行为起始日', { start: one.actFrom }), actTo: date('违法行为终了日', { start: one.actTo, hint: '法律依据按终了日选取。' }),
    causeCode: cause(pickedOf(one)),
    harm: choice('危害后果', harms, { start: one.harm, hint: '决定追责期限的长短。' }),
  })
  const typed = view.violations.flatMap(({ causeCode, law }) => (causeCode === TYPED && law ? [law.chosen] : []))
  const ownLaw = [
    ...typed.map(one => ['自填依据', `违反${one.violatedLaw}，依据${one.penaltyLaw}：${[rangeText(one), one.aggravated].filter(Boolean).join('；')}`] as const),
    ...view.violations.flatMap(({ law }) => (law?.dutyReason ? [['改写的条款', `违反${law.chosen.violatedLaw}。理由：${law.dutyReason}`] as const] : [])),
  ]
  const persons = view.responsiblePersons.length ? [['责任人员', `${view.responsiblePersons.join('、')}，另案提请立案，各编文号`] as const] : []
  const linked = (verb: string) => (persons.length ? check(`对责任人员的立案一并${verb}`, true) : given(false))
  const proposal = [['案情', it.facts], ['立案理由', it.filing.reason], ['处罚依据', it.law?.chosen.penaltyLaw ?? '调查中选定'], ...persons] as const
  const forms: Record<string, () => ActForm> = {
    endorseFiling: () => ({
      ...form({ opinion: area('机构意见', { start: '同意承办人意见，报请审批。' }), linked: linked('签署') },
        body => send('POST', `${at}/endorse-filing`, body), '写入立案审批表，送局领导审批。'),
      about: proposal,
    }),
    returnFiling: () => ({
      ...form(reason('退回的理由'), body => send('POST', `${at}/return-filing`, body), '承办人修改后重新提请；立案期限照常计算。'), about: proposal,
    }),
    resubmitFiling: () => {
      const grounds = { reason: area('立案理由', { start: it.filing.reason }) }
      const again = view.daily
        ? form(grounds, body => send('POST', `${at}/resubmit-filing`, body))
        : form({ ...facts(violationOf(view)), ...grounds }, body => send('POST', `${at}/resubmit-filing`, { ...body, ...causeBody(body.causeCode) }))
      return { ...again, next: '再送承办机构负责人签意见。', about: [['退回的理由', it.filing.unit?.text ?? '']] }
    },
    approveFiling: () => ({
      ...form({ opinion: area('审批意见', { start: '同意立案。' }), linked: linked('批准') }, body => send('POST', `${at}/approve-filing`, body),
        `编立案文号，制作立案审批表，${limit('decision')}办案期限开始计算。`),
      ...persons.length ? { about: persons } : {},
    }),
    refuseFiling: () => form(reason('不予立案的理由'), body => send('POST', `${at}/refuse-filing`, body), '制作不予立案审批表，线索办结。'),
    revokeFiling: () => form(reason('撤销立案的新情况和理由'), body => send('POST', `${at}/revoke-filing`, body), '制作撤销立案审批表，案件终结。'),
    beginInvestigation: () => form({ noConflict: confirm('两名承办人均无应当回避的情形') }, body => send('POST', `${at}/begin-investigation`, body), '核对两人执法证当日有效后进入调查。'),
    addEvidence: () =>
      form(
        {
          kind: choice('证据种类', wordsOf(words.EvidenceKind), { start: 'documentary' }),
          name: text('名称'),
          fileId: file('文件'),
          takenOn: date('提取日期', { start: today() }),
          provider: text('提供单位或者个人'),
          proves: area('证明内容'),
          point: optional(choice('证明哪一项', points, { hint: '营业执照、质控记录等请选明；也可以随后在“对应证据”中逐项勾选。' })),
          monitoringReport: check('这是监测报告，结果须告知当事人'),
          resultToldOn: optional(date('结果告知日期', { hint: '已告知的填写；未告知的在证据列表中制作监测结果告知书并送达。' })),
        },
        body => send('POST', `${at}/evidence`, body),
      ),
    recordFacts: () => form(facts(violationOf(view, violation)), body => send('POST', `${at}/facts`, { ...body, ...causeBody(body.causeCode), violation })),
    addViolation: () =>
      form(
        { ...facts({ place: it.place }), foundOn: date('发现日期', { start: it.foundOn, hint: '调查中才发现的，请改为那一天。' }) },
        body => send('POST', `${at}/add-violation`, { ...body, ...causeBody(body.causeCode) }),
        '同一当事人的另一项违法行为：单独选定依据、裁量，与本案一并告知、决定。同一个行为违反多个条款的不是多项。',
      ),
    dropViolation: () => ({
      ...form(reason('撤回的理由'), body => send('POST', `${at}/drop-violation`, { ...body, violation: violation! }), '它的依据、裁量和清单事项一并撤回，证据留在案卷中。'),
      about: [['违法行为', violationOf(view, violation).facts]],
    }),
    orderRectification: () =>
      form(
        {
          content: area('改正内容'), due: date('改正期限'),
          reportOn: optional(date('取得监测报告的日期', { hint: `凭监测报告认定违法排污的填写：须在其后${limit('daily_order_after_report')}内送达` })),
        },
        body => send('POST', `${at}/order-rectification`, body),
        `制作责令改正决定书（不是处罚）；送达后${limit('daily_reinspection')}内复查。`,
      ),
    recordReinspection: () =>
      form(
        {
          on: date('复查日期', { start: today() }),
          finding: choice('复查结果', findingWords, { hint: '登记为已改正的，不再按日连续处罚。' }),
          note: area('复查情况'),
          fileIds: files('复查笔录（登记为证据，按日连续处罚时随案带入）'),
        },
        body => send('POST', `${at}/reinspection`, body),
      ),
    excludeEvidence: () =>
      form(
        {
          evidenceId: choice('证据', Object.fromEntries(view.evidence.filter(one => !one.excluded).map(one => [one.evidence.id, one.evidence.name]))),
          ground: choice('法定理由', wordsOf(words.Exclusion)), ...reason('具体情况'),
        },
        body => send('POST', `${at}/exclude-evidence`, body),
        '证据留在案卷中并注明理由，此后的文书不再引用。',
      ),
    requestRecusal: () =>
      form(
        {
          name: choice('申请回避的人员', Object.fromEntries([...officers, ...bench].map(({ name }) => [name, name]))), ...reason('理由'),
          own: check('本人自行回避（不勾选为登记当事人的申请）'),
        },
        body => send('POST', `${at}/request-recusal`, body),
        '送负责人决定；决定以前不停止调查。',
      ),
    decideRecusal: () => {
      const asked = view.recusal!
      const handles = officers.some(one => one.personId === asked.personId)
      const answer = form(
        {
          verdict: radio('决定', { granted: '同意回避', refused: '驳回申请' }),
          successorId: { ...person('接替的承办人'), when: values => handles && values.verdict === 'granted' }, ...reason('决定的理由'),
        },
        ({ verdict, ...body }) => send('POST', `${at}/decide-recusal`, { ...body, granted: verdict === 'granted' }),
        '制作回避决定书，请随后送达。',
      )
      const whom = `${asked.name}（${handles ? '承办人' : '听证主持人'}）`
      return { ...answer, about: [['被申请回避', whom], ['申请人', `${asked.byName}，${asked.on}`], ['申请的理由', asked.reason]] }
    },
    replaceOfficer: () =>
      form(
        {
          personId: choice('不再承办', Object.fromEntries(officers.map(one => [one.personId, one.name])), { start: leaver?.personId }),
          successorId: person('接替的承办人'), reason: area('理由', { start: leaver && `${leaver.name}离岗。` }),
        },
        body => send('POST', `${at}/replace-officer`, body),
        '原承办人仍不得审查、审核本案。',
      ),
    suspend: () => form(reason('中止调查的理由'), body => send('POST', `${at}/suspend`, body), '办案期限停止计算。'),
    resume: () => form(reason('恢复调查的理由'), body => send('POST', `${at}/resume`, body), '办案期限继续计算。'),
    terminate: () => form(reason('终止调查的理由'), body => send('POST', `${at}/terminate`, body)),
    submitReport: () => reportForm(view, offered, send),
    forgoPenalty: () =>
      form(
        {
          step: radio('不作的处罚', Object.fromEntries(view.ordered.map(one => [one.step, `${one.step}（${one.article}）`]))),
          ...reason('理由'),
        },
        body => send('POST', `${at}/forgo-penalty`, body),
        '理由记入案卷，写入结案审批表。',
      ),
    passReview: () =>
      form(
        { items: ticks(`${at}/pass-review`), opinion: area('审查结论') },
        body => send('POST', `${at}/review`, body),
        '制作案件审查意见表。',
      ),
    returnToInvestigation: () =>
      form(
        reason('退回补充调查的理由'),
        body => send('POST', `${at}/${it.state === 'underReview' ? 'review/return' : it.state === 'legalReview' ? 'legal-review/return' : 'return'}`, body),
        '回到调查阶段，审查、告知等后续步骤须重新办理，已制作的文书留存。',
      ),
    issueNotice: () => form({}, body => send('POST', `${at}/notice`, body), '按审查通过的调查报告制作事先告知书，达到听证门槛的一并告知听证权利；请随后登记送达。'),
    recordStatement: () =>
      form({ on: madeOn(), text: area('当事人陈述申辩的内容'), fileIds: files('当事人提交的材料') }, body => send('POST', `${at}/statement`, body)),
    waiveStatement: () =>
      form({
        fileId: file('当事人签名的放弃声明'), hearing: onlyHearingLeft(it.defence) ? given(true) : check('一并放弃听证'),
        confirmed: confirm('声明由当事人本人或者受委托人签名'),
      }, body => send('POST', `${at}/waiver`, body)),
    requestHearing: () =>
      form({ on: madeOn(), ...reason('当事人申请听证的理由'), fileId: optional(file('听证申请书')) }, body => send('POST', `${at}/hearing-request`, body)),
    noticeHearing: () =>
      form(
        {
          at: time('听证时间', { hint: `须在${limit('hearing_notify')}前送达通知。` }), place: text('地点'), chairId: person('主持人（不得是本案调查人员）'),
          assessorIds: people('听证员（可以不设，不得是本案调查人员）'), recorderName: named('记录员（不得是本案调查人员）', 'person'),
          secret: choice('方式', { open: '公开举行', state: '不公开：涉及国家秘密', trade: '不公开：涉及商业秘密', privacy: '不公开：涉及个人隐私' }, { start: 'open' }),
          secretReason: optional(text('不公开的具体情况', { hint: '写入通知书、笔录和报告；不要写秘密本身。' })),
        },
        body => send('POST', `${at}/hearing/notice`, { ...body, secret: body.secret === 'open' ? null : body.secret }),
        '制作听证通知书；听证期间不计入办案期限。',
      ),
    recordHearing: () => ({
      ...form({ course: area('听证经过'), opinion: area('主持人意见'), partyAbsent: check('当事人无正当理由未到场') }, body => send('POST', `${at}/hearing/record`, body)),
      about: [['代理人', it.defence?.agents?.map(one => one.name).join('、') || '未登记。有代理人到场的，请承办人先“登记听证代理人”，再登记笔录。']],
    }),
    answerStatement: () => ({
      ...form(
        { findings: findings('逐条复核', { caseId: it.id, field: 'finding' }) },
        body => send('POST', `${at}/answer-statement`, body),
        '制作复核意见；不得因陈述申辩加重处罚。',
      ),
      about: [['当事人的陈述申辩', it.defence?.statement ?? '']],
    }),
    submitToLegalReview: () => form({}, body => send('POST', `${at}/legal-review/submit`, body), '提交法制审核人员。'),
    passLegalReview: () => ({
      ...form(
        {
          items: ticks(`${at}/pass-legal-review`),
          confirmsTypedBasis: typed.length ? confirm('已对照原文：自填的依据有效，条款和幅度无误') : given(false), opinion: area('审核结论'),
        },
        body => send('POST', `${at}/legal-review`, body),
        '制作法制审核意见书。',
      ),
      about: ownLaw.length ? ownLaw : undefined,
    }),
    submitToDiscussion: () => form({}, body => send('POST', `${at}/discussion/submit`, body), '提交负责人集体讨论。'),
    discuss: () => form(discussion('同意拟处罚意见。'), body => send('POST', `${at}/discussion`, body), '制作集体讨论笔录。'),
    decide: () => {
      const told = it.notice?.penalty.fine
      const next = `编决定书文号，制作决定书；${limit('service')}内送达，${limit('disclosure')}内公开。`
      const heard = it.hearing?.recordedAt && !it.hearing.partyAbsent ? it.hearing : undefined
      const hearingFindings = heard ? findings('对当事人听证意见的答复（写入决定书）') : given<Schemas['ArgumentFinding'][]>([])
      const about: [string, string][] = heard ? [['听证经过', heard.course ?? ''], ['主持人意见', heard.opinion ?? '']] : []
      if (view.daily) {
        const counted = form({ hearingFindings }, body => send('POST', `${at}/decide`, { ...body, fine: null, reason: null }), next)
        return { ...counted, about: [['罚款', `${penaltyText(it.notice?.penalty)}，按日数算出。日数有误的，请退回补充调查，由承办人重新计罚。`], ...about] }
      }
      const parts = it.notice?.penalty.parts
      if (parts) {
        const fined = parts.flatMap(({ fine }, index) => (fine ? [{ key: `fine${index}`, fine, one: view.violations[index]! }] : []))
        const fields: Record<string, Field<unknown>> = {
          ...Object.fromEntries(fined.map(({ key, fine, one }) => [key, money(`${ordinalOf(one.number)}罚款（元）`, {
            start: fine, hint: `${one.causeName}，告知 ${numberText(fine, 2)} 元，法定 ${rangeText(one.law!.chosen, one.law!.counted)}；只能不变或者减少。`,
          })])),
          reason: { ...area('改变数额的理由（写入决定书）'), when: values => fined.some(({ key, fine }) => values[key] !== fine) },
          hearingFindings,
        }
        const each = form(fields, body => send('POST', `${at}/decide`, {
          fine: null, fines: parts.map((_, index) => (body[`fine${index}`] as number | undefined) ?? null), reason: (body.reason as string | undefined) ?? null,
          hearingFindings: body.hearingFindings as Schemas['ArgumentFinding'][], version: body.version,
        }), next)
        return { ...each, about: [['告知的处罚', penaltyText(it.notice?.penalty)], ...about] }
      }
      const lowered: Field<string> = { ...area('改变数额的理由（写入决定书）'), when: values => !!values.fine && values.fine !== told }
      const whole = form(
        {
          fine: optional(money('罚款数额（元）', { start: told ?? undefined, hint: `告知的处罚为${told ? `罚款 ${numberText(told, 2)} 元` : '未含罚款'}；只能不变或者减少。` })),
          reason: lowered,
          hearingFindings,
        },
        body => send('POST', `${at}/decide`, { ...body, fine: body.fine || null, reason: body.reason ?? null }),
        next,
      )
      return heard ? { ...whole, about } : whole
    },
    decideNoPenalty: () =>
      form(
        { basis: area('不予处罚的依据和理由', { empty: '', hint: '已适用的清单事项自动写入，不必重复；没有适用的须填写。' }), education: area('教育内容和改正情况') },
        body => send('POST', `${at}/decide-no-penalty`, body),
        '制作不予行政处罚决定书。',
      ),
    requestExtension: () => form(reason('申请延期的理由'), body => send('POST', `${at}/extension`, body), `送负责人审批；批准后办案期限延长${longer}，原届满日留在期限表中。`),
    refuseExtension: () => form(reason('不同意延期的理由'), body => send('POST', `${at}/extension/refuse`, body)),
    extendDecision: () => {
      const asked = it.extension?.answer === null ? `${it.extension.byName} ${it.extension.on} 申请：${it.extension.reason}` : undefined
      const why = reason('延长的理由', asked)
      return extended === 1
        ? form(
            { ...why, ...discussion(`同意再延长${longer}。`) },
            body => send('POST', `${at}/extend-decision`, body),
            `第二次延长须经负责人集体讨论，制作集体讨论笔录；最长${offered.limits.decision?.longest}。`,
          )
        : form(
            why,
            body => send('POST', `${at}/extend-decision`, { ...body, on: null, place: null, votes: null, recorderName: null, conclusion: null }),
            `延长${longer}，原届满日留在期限表中。`,
          )
    },
    recordPayment: () =>
      form(
        {
          on: date('缴款日期', { start: today() }), principal: money('罚款（元）', { start: debt?.expected ?? 0 }),
          lateFee: money('加处罚款（元）', { start: debt?.lateFee ?? 0, empty: 0 }), receiptNo: text('票据号'),
          channel: text('缴款方式', { start: '银行', empty: '' }),
          confiscated: debt?.confiscated ? money('没收的违法所得（元）', { start: debt.confiscated, empty: 0 }) : given(0),
        },
        body => send('POST', `${at}/payments`, body),
      ),
    demand: () => form({}, body => send('POST', `${at}/demand`, body), view.courtBy && view.courtBy < today()
      ? '制作催告书。申请强制执行的期限已过，催告不会使它重新起算。'
      : `制作催告书；送达${limit('demand')}后仍不履行的，可以申请强制执行。`),
    applyToCourt: () => form({ court: named('受理法院', 'court', { start: it.agency.court ?? undefined }) },
      body => send('POST', `${at}/court`, body), '制作强制执行申请书。'),
    proposeClosing: () =>
      form(
        {
          ground: choice('结案理由', Object.fromEntries(view.closingGrounds.map(ground => [ground, ground])), { start: view.closingGrounds[0] }),
          result: area('处理结果和说明'),
        },
        body => send('POST', `${at}/propose-closing`, body),
      ),
    close: () => form({}, body => send('POST', `${at}/close`, body), '制作结案审批表，案件办结；已经反馈的检查任务随之办结。'),
  }
  const asked = forms[act]?.() ?? ownAsks.get(act)?.(view)
  const warning = view.goal?.act === act ? view.goal.warning ?? view.goal.lacks.find(lack => lack.act === 'linkEvidence')?.why : null
  return asked && warning ? { ...asked, about: [['请注意', warning], ...asked.about ?? []] } : asked
}

/** For `formOf`: sends the body of an act to where its papers are shown instead of issued. */
export const drafting = (caseId: string, act: string) =>
  ((_: 'POST', __: string, body: unknown) => call('POST', `/api/cases/${caseId}/preview/${act}`, body)) as typeof call

/** The form of an act on a paper of the case. */
export function paperForm(act: string, caseId: string, paper: PaperRow, papers: readonly PaperRow[]): ActForm | undefined {
  const at = `/api/cases/${caseId}/papers/${paper.id}` as const
  if (act.startsWith('serve') && paper.byPortal) {
    return {
      ...form({}, body => call('POST', `${at}/deliver`, body), '今天即为送达日期，送达回证由系统生成。送出后不能收回。'),
      about: [
        ['文书', `${paper.title} ${paper.number ?? ''}`],
        paper.portalWarning
          ? ['请注意', paper.portalWarning]
          : ['方式', '当事人已同意网上送达：盖章的文书送到它的企业账号。不用这种方式的，请在文书旁点“其他方式送达”。'],
      ],
    }
  }
  if (act.startsWith('serve')) {
    // Who took the last paper takes this one too, until somebody says otherwise.
    const last = papers.filter(one => one.service && !one.service.refusalReason).sort((a, b) => b.issuedAt.localeCompare(a.issuedAt))[0]?.service
    const waiting = papers.filter(one => one.id !== paper.id && one.next.some(next => next.act.startsWith('serve')))
    return form({
      ...(waiting.length ? { along: among('一并送达', Object.fromEntries(waiting.map(one => [one.id, `${one.title} ${one.number ?? ''}`]))) } : {}),
      method: choice('送达方式', {
        direct: '直接送达', left: '留置送达', post: '邮寄送达', entrusted: '委托送达', forwarded: '转交送达', electronic: '电子送达（须已签订确认书）',
        publicNotice: '公告送达（期满后登记，填刊登日期）',
      }, { start: 'direct' }),
      receivedOn: date('收到日期', { start: today(), hint: '陈述申辩、缴款、复议、诉讼等期限自该日的次日起算。' }),
      receiver: text('收件人', { start: last?.receiver }),
      receiverRelation: optional(text('与当事人的关系', { start: last?.receiverRelation ?? undefined })),
      place: text('送达地点', { start: last?.place ?? undefined }),
      through: text('邮件号码、受委托机关或者转交单位', { hint: '邮寄、委托、转交送达时填写。', empty: '' }),
      witness: optional(text('见证人', { hint: '留置送达须有见证人，或者上传照片、录像。' })),
      refusalReason: optional(text('拒收理由')),
      proofFileId: optional(file('送达凭证（签名的回证、留置的影像、邮寄回执、电子送达的截屏、刊登的公告）', {
        hint: '空白回证在文书旁下载。直接送达的可以事后上传，上传以前显示为“缺送达凭证”。',
      })),
    }, ({ along, ...body }) => serve(caseId, [paper.id, ...along ?? []], body), '记下送达，期限开始计算。送达后的文书不得更改。')
  }
  const isDecision = ['DOC25', 'DOC26', 'DOC28'].includes(paper.code)
  const forms: Record<string, () => ActForm> = {
    proveService: () => form({
      fileId: file('送达凭证', { hint: paper.unproved ? `请上传${paper.unproved}。` : '新的凭证取代原来的，原来的仍留在案卷中。' }),
      reason: paper.service?.proofFileId ? area('更换的理由') : given(''),
    }, body => call('POST', `${at}/prove`, body), '凭证存证后装入案卷，排在送达回证之后。'),
    announcePaper: () => form({
      ...reason('公告送达的原因和经过', '当事人下落不明，或者用其他方式无法送达的，才可以公告。'),
      medium: text('公告载体', { hint: '报纸、网站或者公告栏的名称。' }),
      publishedOn: date('刊登日期', { start: today() }),
    }, body => call('POST', `${at}/announce`, body), '制作送达公告，公告期自刊登之日起算，不计入办案期限；期满后请登记送达。'),
    cancelPaper: () => form(reason('作废的理由'), body => call('POST', `${at}/cancel`, body), '文号保留并注明理由，可以重新制作。'),
    correctPaper: () => form({
      wrong: area('有误的原文', { hint: '照文书原文填写；系统会核对文书中确有这段文字。' }),
      right: area('补正为'),
      ...reason('补正的理由'),
    }, body => call('POST', `${at}/${isDecision ? 'correct-decision' : 'correct'}`, body), '制作补正书，写明被补正的文书；原文书不作改动，两份文书互相指明。须送达的请随后送达。'),
  }
  return forms[act]?.()
}

/** The form in which the party is told the result of a monitoring report among the evidence. */
export const tellResultForm = (caseId: string, evidenceId: string) => form({
  evidenceId: given(evidenceId),
  body: serviceBody('监测机构'),
  reportNumber: text('报告字号'),
  result: area('监测结果'),
  exceeded: area('超标情况'),
}, body => call('POST', `/api/cases/${caseId}/tell-result`, body), '制作监测结果告知书；在“文书”中登记送达后即为已告知。')

/** Serves papers one after the other, each with a receipt of its own. A refusal leaves those served that were. */
async function serve(caseId: string, papers: readonly string[], body: Schemas['ServePaperRequest']) {
  let { version } = body
  for (const paper of papers) version = (await call('POST', `/api/cases/${caseId}/papers/${paper}/serve`, { ...body, version })).version
}
