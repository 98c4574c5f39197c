import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import type { Why } from '@/ui/why'
import { moneyText, today } from '@/ui/format'

export const caseStates = words.CaseState

export type CaseFileView = Schemas['ReadCaseCaseFile']
export type Choices = Schemas['ReadCaseChoicesView']
export type Evidence = Schemas['ReadCaseEvidenceView']
export type PaperRow = Schemas['ReadCasePaperView']
/** Keys of the periods whose expiry makes nobody late; the server has them as `DeadlineInstance.Windows`. */
const windowKeys = [
  'statement', 'hearing_request', 'review_apply', 'litigation', 'suit_after_review', 'demand', 'crime_supplement', 'crime_reconsider', 'detention_supplement',
  'detention_return',
]

/** The party sees less of a clock than the office. */
export type Clock = Schemas['PartyCasesClockView'] & Partial<Schemas['ClockLine']>

/** The address of a case's origin: its clue, or for a daily fine the case of the first fine. */
export const originOf = ({ originalId, firmCaseId, case: { clueId } }: CaseFileView) =>
  originalId ?? firmCaseId ? `/cases/${originalId ?? firmCaseId}` : `/clues/${clueId}`

/** The action with this name, if the server offers it on the case. */
export const findNext = (file: CaseFileView, act: string) => file.next.find(next => next.act === act)

/** Whether the case was imported already closed, so that only its imported row is known. */
export const closedElsewhere = (file: CaseFileView) => !!file.importedOn && file.case.closing?.paperId === ''

/** Whether the case was imported with its decision, so that its evidence is in the paper file. */
export const decidedElsewhere = (file: CaseFileView) => !!file.importedOn && file.case.decision?.paperId === ''

export const yuan = (amount: number) => moneyText(Math.round(amount * 100))

/** A penalty as text, for example 警告；罚款 390,000 元. */
export function penaltyText(penalty: Schemas['Penalty'] | null | undefined): string {
  if (!penalty) return '未提出'
  const other = penalty.other.map(kind => (kind === '没收违法所得' && penalty.confiscated ? `${kind} ${yuan(penalty.confiscated)}` : kind))
    .map(kind => (kind === '没收非法财物' && penalty.goods ? `${kind}：${penalty.goods}` : kind))
    .map(kind => (['暂扣许可证件', '吊销许可证件'].includes(kind) && penalty.licence ? `${kind}：${penalty.licence}` : kind))
  const parts = [...(penalty.warning ? ['警告'] : []), ...(penalty.fine ? [`罚款 ${yuan(penalty.fine)}`] : []), ...other]
  return parts.length ? parts.join('；') : '不予行政处罚'
}

export const roleWords: Record<Schemas['CaseRoleKind'], string> = {
  investigator: '调查人员', filingApprover: '立案审批人', reviewer: '案件审查人员', legalReviewer: '法制审核人员', hearingChair: '听证主持人', voter: '集体讨论成员',
  decider: '决定人', closeApprover: '结案审批人', formerInvestigator: '原调查人员', hearingAssessor: '听证员', withdrawnFromHearing: '已回避的听证人员',
  recused: '已回避的人员',
}

export const findingWords: Record<Schemas['ReinspectionFinding'], string> = {
  corrected: '已改正', continuing: '仍在继续', stopped: '已停止排放、停产或者关闭', refused: '拒绝、阻挠复查',
}

/** 危害后果: the harm done, which determines the limitation period for punishing an act. */
export const harms: Record<Schemas['HarmDone'], string> = {
  none: '未造成危害后果', pollution: '造成环境污染、生态破坏等危害后果', lifeOrHealth: '涉及公民生命健康安全且有危害后果',
}

/** Whether the party's period for exercising a right has expired; this makes nobody late. */
export const lapsed = (clock: Clock) =>
  !clock.doneOn && windowKeys.includes(clock.key) && !!clock.dueOn && clock.dueOn < today()

/** The pause that applies to a running clock on a given day in Beijing time. A pause that began after the last day has no effect. */
export const pauseOf = (clock: Clock, day: string) =>
  clock.doneOn ? undefined : clock.pauses?.find(pause => pause.from <= day && pause.from <= (clock.unshiftedOn ?? day) && (!pause.until || pause.until > day))

/** The working of a clock, as the 依据 drawer shows it. */
export const whyOf = (clock: Clock): Why => ({
  title: `${clock.name}期限`,
  conclusion: clock.dueOn
    ? `最后一日为 ${clock.dueOn}${clock.provisional ? '（暂定）' : ''}。`
    : (clock.refusal ?? (clock.notBefore ? `不早于 ${clock.notBefore}（暂定）。` : '不能确定。')),
  rules: clock.ruleSource ? [{ name: clock.ruleSource, digest: clock.ruleDigest ?? undefined }] : [],
  inputs: [{ label: '起算日（当日不计）', value: clock.startOn }],
  lines: clock.working.map(text => ({ text })),
  notes: clock.provisional ? ['涉及尚未发布的工作日历，日期为暂定，不印在文书上。'] : [],
})

/** The party has stated its case or waived that, so a waiver can only be of the hearing. */
export const onlyHearingLeft = (defence?: { statement?: string | null, waivedAt?: string | null } | null) => !!(defence?.statement || defence?.waivedAt)
