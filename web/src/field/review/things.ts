import { get, pathOf } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { askingOf } from '@/features/cases/ordinary/asking'
import { penaltyText } from '@/features/cases/ordinary/case'
import { shareText, titled } from '@/features/cases/ordinary/violations'
import { fieldsIn, ownField, reasonFor, type FormOptions } from '@/ui/formOptions'
import { shortText } from '@/ui/format'

export type Sheet = Schemas['ReadPaperPaperSheet']

/** An action that the server offers. Without a `form` it does not fit a phone; with a `preview` in the form it issues papers, which are read first. */
export type Offer = Schemas['NextAction'] & { form?: FormOptions }

/** A task, a clue or a case as the phone shows it. */
export interface Thing {
  title: string
  head: string
  version: number
  facts: [label: string, value: string | null | undefined][]
  papers: { id: string, title: string, read: () => Promise<Sheet> }[]
  /** Pages of the review, or files. */
  links: { word: string, to?: string, href?: string }[]
  steps: Schemas['StepView'][]
  offers: Offer[]
}

/** The phone offers a form only if its fields are texts and amounts, and if any papers that the action issues can be previewed first. */
export function offerOf(next: Schemas['NextAction'], form?: FormOptions): Offer {
  const fits = form && fieldsIn(form).every(({ kind, picks, control }) => ['text', 'long', 'money'].includes(kind) && !picks && !control)
  return fits && (form.preview || !next.previews) ? { ...next, form } : next
}

const plainForm = (at: string, { act, asks, word }: Schemas['NextAction']): FormOptions | undefined =>
  (asks === 'form' ? undefined : { path: pathOf(at, act), own: asks === 'reason' ? reasonFor(word) : [] })

const paperOf = ({ id, title, number }: { id: string, title: string, number: string | null }) =>
  ({ id, title: `${title} ${number ?? ''}`, read: () => get(`/api/papers/${id}`) })
const recordOf = (id: string, number = '') => ({ id, title: `现场检查笔录 ${number}`, read: () => get(`/api/inspections/${id}/text`) })
const recordsOf = (records: readonly { id: string, number: string, state: string }[]) =>
  records.filter(one => one.state === 'sealed').map(one => recordOf(one.id, one.number))

async function readTask(id: string): Promise<Thing> {
  const at = `/api/tasks/${id}` as const
  const it = await get(at)
  const remarkFields = [ownField('remark', '意见', 'long', { required: false, most: 8000 })]
  return {
    title: it.title, head: `${it.number} · ${words.TaskState[it.state].word}`, version: it.version, steps: it.steps,
    facts: [
      ['申请超频次检查的理由', it.next.some(next => next.act === 'approveExtra') ? it.steps.find(step => step.kind === 'task.ask-extra')?.reason : null],
      ['检查对象', it.target], ['事由', it.facts], ['检查要求', it.instruction], ['执法人员', it.crew.map(one => one.name).join('、')],
      ['结果', it.feedbackAt && (it.found === null ? '待监测结果' : it.found ? '查实' : '未发现违法行为')],
      ['情况', it.findings], ['措施', it.measures], ['本环节期限', it.stepDue && shortText(it.stepDue)],
    ],
    papers: [...recordsOf(it.inspections), ...it.papers.map(paperOf)],
    links: [
      ...it.crew.length ? [{ word: '现场动态', to: `/review/live/${id}` }] : [],
      ...it.clues.map(clue => ({ word: `线索 ${clue.number}`, to: `/review/clues/${clue.id}` })),
      ...it.caseId ? [{ word: '案件', to: `/review/cases/${it.caseId}` }] : [],
    ],
    offers: it.next.map(next =>
      offerOf(next, ['verify', 'close'].includes(next.act) ? { path: pathOf(at, next.act), own: remarkFields } : plainForm(at, next))),
  }
}

async function clue(id: string): Promise<Thing> {
  const at = `/api/clues/${id}` as const
  const it = await get(at)
  return {
    title: it.target, head: `${it.number} · ${words.ClueState[it.state].word}`, version: it.version, steps: it.steps,
    facts: [
      ['来源', it.source], ['地点', it.place], ['内容', it.content], ['初核意见', it.opinion], ['检查情况', it.findings],
      ['立案期限', it.filingDue && `${it.filingDue}${it.filingProvisional ? '（暂定）' : ''}`], ['已延长', it.filingExtensionReason],
    ],
    papers: [...recordsOf(it.inspections), ...it.papers.map(paperOf)],
    links: [
      ...it.tasks.map(one => ({ word: `任务 ${one.number}`, to: `/review/tasks/${one.id}` })),
      ...it.caseId ? [{ word: '案件', to: `/review/cases/${it.caseId}` }] : [],
      ...it.files.map(file => ({ word: `附件 ${file.name}`, href: `/api/files/${file.id}` })),
    ],
    offers: it.next.map(next => offerOf(next, plainForm(at, next))),
  }
}

async function readCase(id: string): Promise<Thing> {
  const [file, choices] = await Promise.all([get(`/api/cases/${id}`), get(`/api/cases/${id}/choices`)])
  const it = file.case
  return {
    title: it.title, head: `${it.number || '未编号'} · ${file.stateWord}`, version: it.version, steps: file.steps,
    facts: [
      ['申请延期', it.extension?.answer === null ? `${it.extension.byName}：${it.extension.reason}` : null],
      ['当事人', it.party.name],
      ...file.violations.flatMap((one): Thing['facts'] => [
        [titled('案由', file, one.number), one.causeName], ['违法事实', one.facts], ['违法行为起止', `${one.actFrom} 至 ${one.actTo}`],
        ['处罚依据', one.law?.chosen.penaltyLaw], ['该项的处理', shareText(file, one)],
      ]),
      ['调查建议', it.report && penaltyText(it.report.proposed)], ['告知的处罚', it.notice && penaltyText(it.notice.penalty)], ['陈述申辩', it.defence?.statement],
      ['证据', file.evidence.map(({ evidence, kindWord }) => `${kindWord}：${evidence.name}`).join('\n')], [file.clockName ?? '期限', file.clockDue],
    ],
    papers: [...file.papers.filter(paper => !paper.cancelledReason).map(paperOf), ...it.inspectionId ? [recordOf(it.inspectionId)] : []],
    links: [
      { word: `线索 ${it.clueNumber}`, to: `/review/clues/${it.clueId}` },
      ...file.evidence.flatMap(({ evidence: { name, fileId } }) => (fileId ? [{ word: `证据 ${name}`, href: `/api/files/${fileId}` }] : [])),
    ],
    offers: file.next.map(next => offerOf(next, askingOf(next, file, choices))),
  }
}

/** The readers, keyed by the first segment of the entity's path. */
export const readers = { tasks: readTask, clues: clue, cases: readCase }
