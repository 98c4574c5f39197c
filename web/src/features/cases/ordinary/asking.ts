import { pathOf } from '@/api/client'
import type { paths } from '@/api/schema'
import { fieldsOf, reasonFor, type FormOptions, type FieldOverrides } from '@/ui/formOptions'
import type { NextAction } from '@/ui/nextActions'
import { today } from '@/ui/format'
import { causeBody, pickedOf, TYPED, type Picked } from '../cause-selection/pick'
import { ownAsks, ownForms, type Known } from './beside'
import { harms, onlyHearingLeft, type CaseFileView, type Choices } from './case'
import { evidence } from './evidenceAsking'
import { among, cause, findings, firstFinding, oneOf, tick, votes } from './fits'
import { payment } from './paymentAsking'
import { namesOf } from './people'
import { decision, report } from './penaltyAsking'
import { rangeText } from './range'
import { sampling } from './samplingAsking'
import { violationOf, type Violation } from './violations'

type RouteOf<Path> = Path extends `/api/cases/{id}/${infer Route}` ? Route : never

/** The actions whose route is not their name. */
const routesIn = (state: CaseFileView['case']['state']): Partial<Record<string, RouteOf<keyof paths>>> => ({
  addEvidence: 'evidence', recordFacts: 'facts', recordReinspection: 'reinspection', passReview: 'review', issueNotice: 'notice', recordStatement: 'statement',
  waiveStatement: 'waiver', requestHearing: 'hearing-request', noticeHearing: 'hearing/notice', recordHearing: 'hearing/record', applyToCourt: 'court',
  submitToLegalReview: 'legal-review/submit', submitToDiscussion: 'discussion/submit', discuss: 'discussion', requestExtension: 'extension',
  refuseExtension: 'extension/refuse', recordPayment: 'payments', passLegalReview: 'legal-review',
  returnToInvestigation: state === 'underReview' ? 'review/return' : state === 'legalReview' ? 'legal-review/return' : 'return',
})

/** An action on the case, with the violation or the piece of evidence that it is taken for. */
type Act = NextAction & { violation?: number, evidenceId?: string }

/** The actions whose form says why the case has left its usual way. */
const explainedActs = new Set(['reviewResultChange', 'reviewDecidedResults', 'returnToInvestigation', 'refuseFiling', 'revokeFiling', 'revokeDecision'])

/** The form of an action on a case; none where the action has a page part of its own. */
export function askingOf(next: Act, view: CaseFileView, choices: Choices): FormOptions | undefined {
  const { act, asks, word, previewPath, knownPath, violation, evidenceId } = next
  const path = pathOf(`/api/cases/${view.case.id}`, routesIn(view.case.state)[act] ?? act)
  if (ownForms.has(act) || (asks === 'form' && !fieldsOf(path))) return undefined
  const known = knownOf(next, view, choices)[act]?.() ?? ownAsks.get(act)?.(view)
  const why = view.goal?.act === act && explainedActs.has(act) ? view.goal.why : null
  const warning = view.goal?.act === act ? view.goal.warning ?? view.goal.lacks.find(lack => lack.act === 'linkEvidence')?.why : null
  return {
    path, preview: previewPath, known: knownPath, part: evidenceId ?? violation?.toString(), own: asks === 'reason' ? reasonFor(word) : undefined, ...known,
    about: [...why ? [['情况', why] as const] : [], ...warning ? [['请注意', warning] as const] : [], ...known?.about ?? []],
  }
}

const factKeys = ['facts', 'place', 'actFrom', 'actTo', 'causeCode', 'harm']
const meetingKeys = ['on', 'place', 'votes', 'recorderName', 'conclusion']
const fitAll = (keys: readonly string[], overrides: FieldOverrides[string]): FieldOverrides => Object.fromEntries(keys.map(key => [key, overrides]))

/** The fields of a violation. The picker of causes starts from the violation's cause, if there is one. */
function factsOf(one?: Violation, overrides: FieldOverrides = {}, violation?: number): Known {
  return {
    initial: { causeCode: pickedOf(one) },
    overrides: { ...overrides, causeCode: { required: true, control: cause }, harm: { ...oneOf(Object.entries(harms)), required: true } },
    order: factKeys, wide: true, more: ({ causeCode }) => ({ ...causeBody(causeCode as Picked), violation }),
  }
}

/** The form options, by action, that only the page can supply. */
function knownOf({ violation, evidenceId }: Act, view: CaseFileView, choices: Choices): Partial<Record<string, () => Known>> {
  const { case: it, clocks, debt } = view
  const limit = (key: string) => choices.limits[key]?.limit ?? '法定期限'
  const extensionCount = clocks.find(clock => clock.key === 'decision' && !clock.doneOn)?.extensions.length ?? 0
  const extraTime = choices.limits.decision?.extensions[extensionCount] ?? ''
  const officers = it.roles.filter(role => role.role === 'investigator')
  const persons = view.responsiblePersons.length ? [['责任人员', `${view.responsiblePersons.join('、')}，另案提请立案，各编文号`] as const] : []
  const linked = persons.length ? tick : null
  const proposal = [['案情', it.facts], ['立案理由', it.filing.reason], ['处罚依据', it.law?.chosen.penaltyLaw ?? '调查中选定'], ...persons] as const
  const chairs = view.staff.chairs.map(one => [one.personId, one.name] as const)
  const votesField = { required: true, control: votes(view.staff.voters) }
  return {
    endorseFiling: () => ({ overrides: { linked }, about: proposal, next: '写入立案审批表，送局领导审批。' }),
    returnFiling: () => ({ overrides: { reason: { label: '退回的理由' } }, about: proposal, next: '承办人修改后重新提请；立案期限照常计算。' }),
    resubmitFiling: () => ({
      ...view.daily ? { overrides: fitAll(factKeys, null) } : factsOf(violationOf(view), fitAll(factKeys, { required: true })),
      about: [['退回的理由', it.filing.unit?.text ?? '']], next: '再送承办机构负责人签署意见。',
    }),
    approveFiling: () => ({ overrides: { linked }, about: persons, next: `编立案文号，制作立案审批表，${limit('decision')}办案期限开始计算。` }),
    refuseFiling: () => ({ next: '制作不予立案审批表，线索办结。' }),
    revokeFiling: () => ({ overrides: { reason: { label: '撤销立案的新情况和理由' } }, next: '制作撤销立案审批表，案件终结。' }),
    beginInvestigation: () => ({ overrides: { noConflict: tick }, next: '开始即声明两名承办人均无应当回避的情形；如有，请先“申请回避”。' }),
    addEvidence: () => evidence(view),
    recordSampling: () => sampling(view, choices),
    reviewResultChange: () => ({
      overrides: { reason: { label: '核对意见' } }, about: [['当前违法事实', it.facts]],
      next: '如违法事实中仍有旧数值，请随后“认定违法事实”；已发出的文书请补正或作废；罚款须重新裁量。',
    }),
    reviewDecidedResults: () => ({
      overrides: { reason: { label: '复核意见' } }, next: '意见记入案卷，决定恢复公开、报送和执行。如决定不能维持，请直接撤销或变更决定。',
    }),
    tellResult: () => ({ more: () => ({ evidenceId }), preview: null, next: '制作监测结果告知书；在“文书”中登记送达后即为已告知。' }),
    recordFacts: () => factsOf(violationOf(view, violation), { facts: { draft: { caseId: it.id, field: 'facts', violation } } }, violation),
    addViolation: () => ({
      ...factsOf(),
      next: '同一当事人的另一项违法行为：单独选定依据、裁量，与本案一并告知、决定。同一行为违反多个条款不视为多项。',
    }),
    dropViolation: () => ({
      more: () => ({ violation }), about: [['违法行为', violationOf(view, violation).facts]], next: '该行为的依据、裁量和清单事项一并撤回，证据保留在案卷中。',
    }),
    orderRectification: () => ({
      overrides: { reportOn: { hint: `凭监测报告认定违法排污时填写：须在其后${limit('daily_order_after_report')}内送达` } },
      next: `制作责令改正决定书（非行政处罚）；送达后${limit('daily_reinspection')}内复查。`,
    }),
    markTradeSecret: () => ({
      overrides: {
        evidenceId: oneOf(view.evidence.filter(one => one.evidence.fileId).map(one => [one.evidence.id, one.evidence.name])),
        lifted: view.evidence.some(one => one.evidence.tradeSecret) ? {} : null,
      },
      next: '该证据的文件装入副卷，仍作为本案的证据。',
    }),
    excludeEvidence: () => ({
      overrides: { evidenceId: oneOf(view.evidence.filter(one => !one.excluded).map(one => [one.evidence.id, one.evidence.name])) },
      next: '证据留在案卷中并注明理由，此后的文书不再引用。',
    }),
    requestRecusal: () => {
      const acting = it.roles.filter(one => !['formerInvestigator', 'withdrawnFromHearing', 'recused'].includes(one.role)).map(one => one.name)
      const names = new Set([...acting, ...Object.values(view.staff.names).flat(), ...view.staff.voters.map(one => one.name), ...view.askedOnSite])
      return { overrides: { name: among([...names]), own: tick }, next: '送负责人决定；决定前不停止调查。' }
    },
    decideRecusal: () => {
      const recusal = view.recusal!
      const isHandler = officers.some(one => one.personId === recusal.personId)
      const sittingKeys = ['on', 'place', 'votes', 'recorderName']
      const otherHeads = view.staff.voters.filter(one => one.personId !== recusal.personId)
      const sitting = recusal.rank === 'chief'
        ? { ...fitAll(sittingKeys, { required: true }), votes: { required: true, control: votes(otherHeads) } }
        : fitAll(sittingKeys, null)
      return {
        overrides: {
          granted: { kind: 'radio', choices: { yes: '同意回避', no: '驳回申请' } },
          successorId: { required: true, when: ({ granted }) => isHandler && granted === 'yes' },
          noGround: { ...tick, required: true, when: ({ granted }) => granted === 'no' }, ...sitting,
        },
        order: ['granted', 'successorId', 'noGround'], more: ({ granted }) => ({ granted: granted === 'yes' }), next: '制作回避决定书，请随后送达。',
        about: [['被申请回避', `${recusal.name}${isHandler ? '（承办人）' : ''}`], ['申请人', `${recusal.byName}，${recusal.on}`], ['申请的理由', recusal.reason]],
      }
    },
    replaceOfficer: () => ({ overrides: { personId: oneOf(officers.map(one => [one.personId, one.name])) }, next: '原承办人仍不得审查、审核本案。' }),
    suspend: () => ({
      overrides: { ground: { required: true }, triedOn: { required: true, when: ({ ground }) => ground === 'partyMissing' }, fileIds: { required: true } },
      order: ['ground', 'triedOn'], next: '办案期限停止计算。',
    }),
    resume: () => ({ next: '办案期限继续计算。' }),
    submitReport: () => report(view, choices),
    forgoPenalty: () => ({
      overrides: { step: { ...oneOf(view.ordered.map(one => [one.step, `${one.step}（${one.article}）`])), kind: 'radio' } }, next: '理由记入案卷，写入结案审批表。',
    }),
    passReview: () => ({ overrides: { items: { ticksOf: `${it.id}/pass-review` } }, next: '制作案件审查意见表。' }),
    returnToInvestigation: () => it.state === 'legalReview'
      ? { overrides: { disagrees: tick }, next: '制作法制审核意见书，案件回到调查阶段；再次审核通过前不能作出处罚决定。' }
      : { next: '回到调查阶段，审查、告知等后续步骤须重新办理；此前的申辩和听证仍然有效。' },
    issueNotice: () => ({ next: '按审查通过的调查报告制作事先告知书，达到听证标准时一并告知听证权利；请随后登记送达。' }),
    recordStatement: () => ({ order: ['on'] }),
    waiveStatement: () => ({
      overrides: { fileId: { required: true }, hearing: { ...tick, when: () => !onlyHearingLeft(it.defence), empty: true }, confirmed: tick },
      order: ['fileId', 'hearing'],
    }),
    requestHearing: () => ({ order: ['on'] }),
    grantHearing: () => ({
      overrides: { fileIds: it.notice ? { required: true } : null }, next: it.notice ? '承办人随后通知听证。' : '事先告知书将告知听证权利。',
    }),
    withdrawHearing: () => ({
      overrides: { fileIds: { required: true }, confirmed: tick }, order: ['on', 'fileIds'], next: '听证不再举行，办案期限继续计算。',
    }),
    noticeHearing: () => ({
      overrides: {
        at: { hint: `须在${limit('hearing_notify')}前送达通知。` }, secretReason: { when: ({ secret }) => !!secret },
        chairId: { ...chairs.length ? { ...oneOf(chairs), picks: undefined } : {}, hint: '不得为本案调查人员；须有法制审核岗位，方可登记听证笔录。' },
      },
      order: ['at', 'place', 'chairId', 'assessorIds'], next: '制作听证通知书；听证期间不计入办案期限。',
    }),
    recordHearing: () => ({
      overrides: {
        partyAbsent: tick, partyLeft: tick, evidenceExamined: { ...tick, required: true, when: ({ partyAbsent, partyLeft }) => !partyAbsent && !partyLeft },
      },
      order: ['partyAbsent', 'partyLeft', 'evidenceExamined'],
      about: [['代理人', it.defence?.agents?.map(one => one.name).join('、') || '未登记。如有代理人到场，请承办人先“登记听证代理人”，再登记笔录。']],
    }),
    answerStatement: () => ({
      initial: { findings: firstFinding() }, overrides: { findings: { control: findings('findings', it.id) } },
        about: [['当事人的陈述申辩', it.defence?.statement ?? '']],
      next: '制作复核意见；不得因陈述申辩加重处罚。',
    }),
    submitToLegalReview: () => ({ next: `送${namesOf('法制审核人员', view)}审核。` }),
    passLegalReview: () => {
      const typedBases = view.violations.flatMap(({ causeCode, law }) => (causeCode === TYPED && law ? [law.chosen] : []))
      return {
        overrides: { items: { ticksOf: `${it.id}/pass-legal-review` }, confirmsTypedBasis: typedBases.length ? { ...tick, required: true } : null },
        order: ['confirmsTypedBasis'], next: '制作法制审核意见书。',
        about: [
          ...view.doubts.map(doubt => ['须核对的疑点', doubt] as const),
          ...typedBases.map(one => ['自填依据', `违反${one.violatedLaw}，依据${one.penaltyLaw}：${[rangeText(one), one.aggravated].filter(Boolean).join('；')}`] as const),
          ...view.violations.flatMap(({ law }) => (law?.dutyReason ? [['改写的条款', `违反${law.chosen.violatedLaw}。理由：${law.dutyReason}`] as const] : [])),
        ],
      }
    },
    submitToDiscussion: () => ({ next: '须经集体讨论的案件无需提请，负责人会收到待办。' }),
    discuss: () => ({ overrides: { votes: votesField }, order: ['on', 'place', 'votes', 'attending'], wide: true, next: '制作集体讨论笔录。' }),
    decide: () => ({ ...decision(view), next: `编决定书文号，制作决定书；${limit('service')}内送达，${limit('disclosure')}内公开。` }),
    reportNoViolation: () => ({ next: `制作调查报告，送${namesOf('案件审查人员', view)}审查；无需选定依据和裁量。` }),
    decideNoPenalty: () => ({
      overrides: {
        education: { required: true, when: ({ ground }) => ground !== 'noViolation' && !it.report?.noViolation },
        guardian: { when: () => it.party.kind === 'person' || it.party.form === 'individualBusiness' },
      },
      order: ['ground', 'basis'], next: '制作不予行政处罚决定书。',
    }),
    requestExtension: () => ({ next: `送负责人审批；批准后办案期限延长${extraTime}，原届满日保留在期限表中。` }),
    extendDecision: () => {
      const reason = it.extension?.answer === null ? { hint: `${it.extension.byName} ${it.extension.on} 申请：${it.extension.reason}` } : {}
      if (extensionCount !== 1) return { overrides: { reason, ...fitAll([...meetingKeys, 'attending'], null) }, next: `延长${extraTime}，原届满日保留在期限表中。` }
      return {
        overrides: { reason, ...fitAll(meetingKeys, { required: true }), votes: votesField },
        next: `第二次延长须经负责人集体讨论，制作集体讨论笔录；最长${choices.limits.decision?.longest}。`,
      }
    },
    recordPayment: () => payment(it.id, debt),
    demand: () => ({
      next: view.courtBy && view.courtBy < today()
        ? '制作催告书。申请强制执行的期限已过，催告不会使期限重新起算。'
        : `制作催告书；如送达${limit('demand')}后仍不履行，可申请强制执行。`,
    }),
    applyToCourt: () => ({ next: '制作强制执行申请书。' }),
    proposeClosing: () => ({ overrides: { ground: among(view.closingGrounds) } }),
    close: () => ({ next: '制作结案审批表，案件办结；已反馈的检查任务随之办结。' }),
  }
}
