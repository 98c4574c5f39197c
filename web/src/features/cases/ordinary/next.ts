import type { NextAction } from '@/ui/nextActions'
import { dayText } from '@/ui/format'
import { askingOf } from './asking'
import { beginning, prompted, rare } from './beside'
import { onlyHearingLeft, type CaseFileView, type Choices, type PaperRow } from './case'
import { namesOf } from './people'
import { ofOneViolation, several, titled } from './violations'

/** An action that the server offers on the case, one of its papers or a piece of its evidence. */
export interface Offer extends NextAction { key: string, paper?: PaperRow, evidenceId?: string, /** Number of the one it is done for. */ violation?: number }

/** Actions that are rarely taken, or only answer somebody else's action: shown as links below. */
const asideActs = new Set([
  'revokeFiling', 'suspend', 'terminate', 'returnToInvestigation', 'requestExtension', 'decideNoPenalty', 'recordStatement', 'waiveStatement', 'requestHearing',
  'excludeEvidence', 'requestVisit', 'requestRecusal', 'replaceOfficer', 'pauseDecision', 'nameAgent', 'addViolation', 'correctParty',
  'forgoPenalty', 'markTradeSecret', 'grantHearing', 'withdrawHearing', ...rare,
])

/** While one of these is the goal, the case does not go on, and its usual actions are only links. */
const haltingActs = new Set(['endByTransfer', 'returnToInvestigation', 'reviewDecidedResults', 'refuseFiling', 'revokeFiling', 'revokeDecision'])

const isAwaited = (act: string, file: CaseFileView) => act === file.turn?.act || !!file.goal?.lacks.some(lack => lack.act === act)

// The form of addEvidence also sends takeEvidence.
const isStep = (next: NextAction, file: CaseFileView) => next.act !== 'takeEvidence'
  && (!beginning.has(next.act) || (prompted.has(next.act) && !next.blocked) || isAwaited(next.act, file))

/** A review or discussion held before the party has been fully heard has to be repeated. */
const reviewActs = ['submitToLegalReview', 'passLegalReview', 'submitToDiscussion', 'discuss']
const hearingActs = ['answerStatement', 'noticeHearing', 'recordHearing', 'reportHearing']
const precedesHearing = (act: string, file: CaseFileView) => reviewActs.includes(act) && !!file.goal?.lacks.some(lack =>
  hearingActs.includes(lack.act ?? '')
  || (act === 'discuss' && file.case.state !== 'collective' && lack.act !== act && (!!lack.on || reviewActs.includes(lack.act ?? ''))))
// The law lets a head decide while a review is awaited that nobody had to ask for, but the page does not propose it.
const isTooEarly = (act: string, file: CaseFileView) =>
  precedesHearing(act, file) || (act === 'decide' && file.case.state === 'legalReview' && !file.legalReviewStands)
// The heads may discuss any case, and legal review may be asked for any; neither is a step unless the case needs it.
const isUnneeded = (act: string, file: CaseFileView) =>
  act === 'submitToDiscussion'
  || (['discuss', 'submitToLegalReview'].includes(act) && file.case.state !== 'collective' && !file.goal?.lacks.some(lack => lack.act === act))
const isForOthers = (act: string, file: CaseFileView) => !!file.goal?.lacks.some(lack => lack.act === act && lack.forOthers)

/** Of several violations only the next that still needs the action is offered here; the others have their buttons in the list of violations. */
function toOffers(next: NextAction, file: CaseFileView): Offer[] {
  if (next.act === 'waiveStatement' && onlyHearingLeft(file.case.defence)) return [{ ...next, key: next.act, word: '放弃听证' }]
  if (!ofOneViolation.has(next.act) || !several(file)) return [{ ...next, key: next.act }]
  const violation = file.goal?.lacks.find(lack => lack.act === next.act)?.violation
  const lacksBasis = next.act === 'assessFine' && violation && !file.violations[violation - 1]?.law
  return violation && !lacksBasis ? [{ ...next, key: next.act, word: titled(next.word, file, violation), violation }] : []
}

/** All the actions on offer now, each listed once. */
export function offersOf(file: CaseFileView): Offer[] {
  const serviceOffers = file.papers.flatMap(paper => paper.next.filter(next => next.act.startsWith('serve'))
    .map(next => ({ ...next, key: `${next.act} ${paper.id}`, word: `送达${paper.title.replace('行政处罚', '')}`, paper })))
  const evidenceOffers = file.evidence.flatMap(({ evidence, next }) => next.map(one => ({ ...one, key: `${one.act} ${evidence.id}`, evidenceId: evidence.id })))
  return [...file.next.filter(next => isStep(next, file)).flatMap(next => toOffers(next, file)), ...evidenceOffers, ...serviceOffers]
}

export interface Steps {
  /** What to do first. */
  first?: Offer
  /** Other actions that may be taken now. */
  more: Offer[]
  /** Actions that are rarely taken. */
  aside: Offer[]
  /** Actions that this post takes later, each with the reason why it is blocked. */
  later: Offer[]
}

/** Sorts what is offered: first the step in the reader's inbox, then what the goal of the case still lacks, then the goal itself. */
export function stepsOf(file: CaseFileView): Steps {
  const offers = offersOf(file)
  const openOffers = offers.filter(one => !one.blocked)
  const wanted = [...(file.goal?.lacks ?? []).map(lack => lack.act), file.goal?.act]
  if (file.turn?.act && file.turn.act !== file.goal?.act) wanted.unshift(file.turn.act)
  // Refunding a payment on an overturned decision comes before anything else.
  wanted.unshift('recordRefund')
  // Of several papers awaiting service, a step means only the notice of the hearing or the demand for payment.
  const awaitedPapers = [file.case.hearing?.noticePaperId, file.case.execution?.demandPaperId]
  const findOpen = (act?: string | null) =>
    openOffers.find(one => one.act === act && (act !== 'servePaper' || awaitedPapers.includes(one.paper?.id)))
  const first = wanted.map(findOpen).find(one => one && !isTooEarly(one.act, file) && !isForOthers(one.act, file))
    ?? openOffers.find(one => !isAside(one, file))
  const rest = openOffers.filter(one => one !== first)
  return {
    first,
    more: rest.filter(one => !isAside(one, file)),
    aside: rest.filter(one => isAside(one, file)),
    later: offers.filter(one => one.blocked && !wanted.includes(one.act) && !isAside(one, file)),
  }
}

// Papers are still served, except those that were made before a result changed.
const isHalted = (offer: Offer, file: CaseFileView) =>
  haltingActs.has(file.goal?.act ?? '') && (!offer.paper || (file.goal?.act !== 'endByTransfer' && !!offer.paper.outdated))

const isAside = (offer: Offer, file: CaseFileView) =>
  asideActs.has(offer.act) || isHalted(offer, file) || isTooEarly(offer.act, file) || isForOthers(offer.act, file)
  || isUnneeded(offer.act, file) || (['extendDecision', 'refuseExtension'].includes(offer.act) && file.case.extension?.answer !== null)

/** Sub-procedures that wait for somebody: the reader's own first, then by the nearest deadline. */
export const waitingTracks = (file: CaseFileView) =>
  file.tracks.filter(track => track.step).sort((one, other) => Number(other.mine) - Number(one.mine) || (one.dueAt ?? '9').localeCompare(other.dueAt ?? '9'))

/** What follows the action of a user who has nothing more to do. */
export function thenOf({ lacks: [lack], by, word }: NonNullable<CaseFileView['goal']>, file?: CaseFileView): string {
  if (!lack) return `接下来由${namesOf(by, file)}${word}。`
  return lack.by ? `接下来由${namesOf(lack.by, file)}${lack.what}。` : lack.on ? `接下来等${dayText(lack.on)}${lack.what}。` : ''
}

/** Whose turn it is, for the title of the page; nothing once the case is over. */
export function turnOf(file: CaseFileView): string {
  const { first } = stepsOf(file)
  if (!file.goal) return ''
  // Once a legal review has been requested, the case waits for it even if it is not required.
  if (file.case.state === 'legalReview' && !file.legalReviewStands) {
    return first?.act === 'passLegalReview' ? `轮到您${first.word}` : `等${namesOf('法制审核人员', file)}法制审核`
  }
  const wanted = first && (first.act === file.goal.act || isAwaited(first.act, file))
  return wanted ? `轮到您${first.word}` : thenOf(file.goal, file).replace(/^接下来[由等]/, '等').slice(0, -1)
}

/** The request bodies of the steps that have no form and are taken with one click. */
export const withoutForm: Partial<Record<string, object>> = { beginInvestigation: { noConflict: true }, submitToLegalReview: {}, submitToDiscussion: {} }

/** One line below the button: what there is to do, or what it leads to. */
export function hintOf(offer: Offer, file: CaseFileView, choices: Choices): string {
  const [{ act, paper, violation }, it] = [offer, file.case]
  if (violation) return file.violations[violation - 1]?.causeName ?? ''
  if (act === file.goal?.act && file.goal.why) return file.goal.why
  if (act === 'answerStatement' && it.defence?.statedAt) return `申辩 ${dayText(it.defence.statedOn ?? it.defence.statedAt)}提出，待逐条答复`
  if (act === 'recordReinspection' && it.rectification) {
    return `责令改正${it.rectification.servedOn ? ` ${dayText(it.rectification.servedOn)}送达` : '尚未送达'}，到场核实是否改正`
  }
  if (act === 'correctParty') return '当事人信息不全或待核，无法制作告知书和决定书'
  if (act === 'addEvidence') return `现有 ${file.evidence.length} 件`
  if (act === 'reviewMonitor') return '监控记录通过审核后方可作为证据；未通过时可重新审核'
  if (act === 'resumeDecision') return '办案期限已停止计算'
  if (act === 'recordFacts') return '核对案由、时间、地点和行为'
  if (act === 'chooseBasis') return '对照条文，选定条款和档次'
  if (act === 'assessFine') return it.assessment ? '已确认，可重新裁量' : '按裁量表计算，确认罚款数额'
  if (paper) return `${paper.number ?? paper.title}，登记送达后期限开始计算`
  return askingOf(offer, file, choices)?.next ?? ''
}
