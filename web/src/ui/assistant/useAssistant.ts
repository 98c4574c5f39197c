import { computed, onScopeDispose, shallowRef } from 'vue'
import { postWithProgress } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import type { Progress } from '@/api/progress'
import type { Answer, BodyOf, Given, Schemas, Served } from '@/api/served'
import { useMenuChoices } from '@/frame/menuChoices'

/** The complaint or case field for which a draft is requested. */
export type DraftOf = { complaintId: string }
  | { caseId: string, field: Schemas['DraftedField'], violation?: number, argument?: string, accepted?: boolean, partly?: boolean | null }

/** Whether an administrator has switched the assistant on. While it is off, a page shows nothing of it. */
export function useAssistantOn() {
  const choices = useMenuChoices()
  return computed(() => choices.assistant)
}

/** One call to the assistant at a time, for AssistantProgress to show. Closing the component cancels it. */
export function useAssistant() {
  const progress = shallowRef<Progress & { seconds: number }>()
  const problem = shallowRef<Problem>()
  let controller: AbortController | undefined

  function cancel() {
    controller?.abort()
    progress.value = problem.value = undefined
  }
  onScopeDispose(cancel)

  /** Gives undefined when the call failed or was cancelled. */
  function ask<const P extends string>(path: P & Served<'post', P>, ...body: Given<BodyOf<'post', P>>): Promise<Answer<P, 'post'> | undefined>
  async function ask(path: string, body?: unknown) {
    cancel()
    controller = new AbortController()
    const [{ signal }, startedAt] = [controller, performance.now()]
    const reportProgress = (now: Progress) => { if (!signal.aborted) progress.value = { ...now, seconds: Math.round((performance.now() - startedAt) / 1000) } }
    reportProgress({ stage: 'waiting', letters: 0 })
    const result = await postWithProgress(path, body, signal,
      reportProgress).catch((thrown: unknown) => { if (!signal.aborted) problem.value = asProblem(thrown) })
    if (signal.aborted) return undefined
    progress.value = undefined
    return result
  }

  return { ask, cancel, progress, problem, busy: computed(() => progress.value !== undefined) }
}

export type Asking = ReturnType<typeof useAssistant>
