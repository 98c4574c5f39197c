import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'

export type Pair = Schemas['OfferPairsPair']

/** The matter for which a pair is sent: a task in the version that was shown, or an alarm that has no task yet. */
export type Errand = Partial<Pick<Schemas['Pressing'], 'taskId' | 'version' | 'clueId' | 'enterpriseId' | 'outletId' | 'element' | 'facts' | 'since'>>

async function createTask({ clueId, since, enterpriseId, outletId, element, facts }: Errand) {
  const id = clueId ?? (await call('POST', '/api/clues', {
    sourceCode: 'auto_monitoring', sourceSubcode: null, foundAt: since!, enterpriseId: enterpriseId!, outletId: outletId ?? null,
    target: null, division: null, place: null, element: element ?? 'other', content: facts!, fileIds: null,
  })).id
  const { version } = await get(`/api/clues/${id}`)
  return (await call('POST', `/api/clues/${id}/verify`, { version, opinion: '报警未处置，派人现场核查。', joinTaskId: null })).taskId
}

/** Performs the ordinary actions that are still due, each with its own checks and papers: clue, verification, triage, dispatch for today. If an action is
 * refused, the matter stays at that step, and the next attempt resumes there. */
export async function sendPair(errand: Errand, pair: Pair) {
  const id = errand.taskId ?? await createTask(errand)
  const task = await get(`/api/tasks/${id}`)
  let version = errand.version ?? task.version
  if (task.state === 'initiated') {
    const priority = errand.taskId || task.priority === 'critical' ? task.priority : 'urgent'
    await call('POST', `/api/tasks/${id}/triage`, { version, priority, alert: task.alert, dueOn: null, instruction: null })
    version = (await get(`/api/tasks/${id}`)).version
  }
  const crew = { version, lead: pair.lead.personId, second: pair.second.personId, visitOn: null }
  if (task.state === 'dispatched') await call('POST', `/api/tasks/${id}/reassign`, { ...crew, reason: '原承办人逾期未接受。' })
  else await call('POST', `/api/tasks/${id}/dispatch`, { ...crew, instruction: null })
}
