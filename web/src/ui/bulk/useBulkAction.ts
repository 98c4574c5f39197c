import { useTimeoutFn } from '@vueuse/core'
import { computed, onActivated, reactive, ref, shallowRef } from 'vue'
import { call } from '@/api/client'
import type { AskedField } from '@/api/forms'
import { asProblem, Problem } from '@/api/problem'
import type { FormValues } from '../formOptions'
import { showSuccess, showPending, showProblem } from '../feedback'
import { offerOf, usualOf, type NotDone, type Offer, type OwnForms } from './offers'

/** A ticked entity. Its id alone tells the server its kind. */
export interface Picked { id: string, name: string, path?: string }

export interface ManyHow {
  /** Called after an action was taken, so that the page can reload. */
  done?: () => unknown
  /** The action that is chosen at first, where it is not the usual next one. */
  act?: () => string | undefined
  forms?: () => OwnForms | undefined
  /** False where the rows have no state machine: they are only ticked. */
  checks?: () => boolean
}

/** The maximum number of entities that can be ticked. */
export const MOST_TICKED = 1000
/** The number of entities sent in one request, small enough for progress to show and for stopping to be quick. */
export const AT_ONCE = 10

/** The ticked entities, the actions that the server allows on each, and taking those actions. A refused entity stays ticked with its reason. */
export function useBulkAction(how: ManyHow = {}) {
  const ticked = shallowRef<ReadonlyMap<string, Picked>>(new Map())
  const checkResult = shallowRef<{ versions: Readonly<Record<string, number>>, offers: Offer[] }>()
  const checking = ref(false)
  const problem = shallowRef<Problem>()
  const wantedKey = ref<string>()
  const failures = shallowRef<ReadonlyMap<string, NotDone>>(new Map())
  const progress = ref<{ word: string, passed: number, total: number, stopping: boolean }>()
  /** The result of the last action, while some entities stay ticked. */
  const outcome = ref('')

  const things = computed(() => [...ticked.value.values()])
  const offers = computed(() => checkResult.value?.offers ?? [])
  const running = computed(() => progress.value !== undefined)
  const chosen = computed(() => (wantedKey.value
    ? offers.value.find(offer => offer.key === wantedKey.value)
    : offers.value.find(offer => offer.act === how.act?.()) ?? usualOf(offers.value)))
  const can = computed(() => chosen.value?.can.filter(id => ticked.value.has(id)) ?? [])
  const verdicts = computed(() => new Map<string, NotDone | null>([
    ...(chosen.value?.can ?? []).map(id => [id, null] as const), ...(chosen.value?.cannot ?? []).map(one => [one.id, one] as const), ...failures.value,
  ]))

  /** Why the chosen action cannot be taken on a ticked entity; null where it can, undefined while that is not known. */
  function verdict(id: string): NotDone | null | undefined {
    if (!ticked.value.has(id)) return undefined
    if (verdicts.value.has(id) || !chosen.value || checking.value) return verdicts.value.get(id)
    return { id, code: 'other-kind', why: `该项不能在此处${chosen.value.word}，请打开后办理。`, errors: null, mendPath: null }
  }

  /** Forms that were fetched for this selection, by act. */
  const fetchedForms = new Map<string, readonly AskedField[]>()
  async function ownForm(act: string, needed: boolean) {
    const form = how.forms?.()?.[act]
    if (typeof form !== 'function') return form
    if (needed && !fetchedForms.has(act)) fetchedForms.set(act, await form())
    return fetchedForms.get(act)
  }

  let latestCheck = 0
  const delayedCheck = useTimeoutFn(() => void check(), 200, { immediate: false })
  async function check() {
    delayedCheck.stop()
    const checkNo = ++latestCheck
    checking.value = ticked.value.size > 0 && how.checks?.() !== false
    if (!checking.value) return
    try {
      const { versions, acts } = await call('POST', '/api/many/check', { ids: [...ticked.value.keys()] })
      const offered = await Promise.all(acts.map(async offer => offerOf(offer, await ownForm(offer.act, offer.can.length > 0))))
      if (checkNo === latestCheck) [checkResult.value, problem.value] = [{ versions, offers: offered }, undefined]
    }
    catch (thrown) {
      if (checkNo === latestCheck) [checkResult.value, problem.value] = [undefined, asProblem(thrown)]
    }
    if (checkNo === latestCheck) checking.value = false
  }
  // A user who returns from reading one of the entities may have acted on it, so the check is repeated.
  onActivated(() => { fetchedForms.clear(); if (!running.value) void check() })

  function setTicked(next: ReadonlyMap<string, Picked>) {
    if (ticked.value.size === 0) fetchedForms.clear()
    ticked.value = next
    if (next.size === 0) [checkResult.value, problem.value, wantedKey.value, failures.value, outcome.value] = [undefined, undefined, undefined, new Map(), '']
  }

  function tick(some: readonly Picked[], on = true) {
    if (running.value) return
    const next = new Map(ticked.value)
    for (const thing of some) {
      if (on) next.set(thing.id, thing)
      else next.delete(thing.id)
    }
    if (next.size > MOST_TICKED) return showProblem(new Problem(422, 'too-many-things', `一次最多选 ${MOST_TICKED} 项，请缩小范围，分批办理。`))
    setTicked(next)
    latestCheck++
    checking.value = next.size > 0 && how.checks?.() !== false
    delayedCheck.start()
  }

  function choose(key: string) { [wantedKey.value, failures.value, outcome.value] = [key, new Map(), ''] }

  async function takeAll(offer: Offer, body: FormValues, begun: () => void) {
    const [queue, versions] = [[...can.value], checkResult.value!.versions]
    const [done, kept, refused] = [[] as string[], [] as string[], new Map<string, NotDone>()]
    const passed = () => done.length + kept.length + refused.size
    progress.value = { word: offer.word, passed: 0, total: queue.length, stopping: false }
    // Pins the action, so that a second click cannot take a different one.
    choose(offer.key)
    try {
      while (queue.length > 0 && !progress.value.stopping) {
        const part = queue.splice(0, AT_ONCE).map(id => ({ id, version: versions[id]! }))
        const answer = await call('POST', '/api/many/take', { type: offer.type, act: offer.act, things: part, body })
        const [first] = answer.refused
        const isFormInvalid = offer.fields && answer.refused.length === part.length && answer.refused.every(one => one.errors && one.why === first!.why)
        if (isFormInvalid && passed() === 0) throw new Problem(422, first!.code, first!.why, '', first!.errors!)
        begun()
        done.push(...answer.done)
        kept.push(...answer.kept)
        for (const one of answer.refused) refused.set(one.id, one)
        queue.unshift(...answer.untried)
        progress.value.passed = passed()
      }
    }
    finally {
      const finishedIds = new Set([...done, ...kept])
      const left = progress.value.total - passed()
      const summary = [`已${offer.word} ${done.length} 项`, refused.size && `${refused.size} 项办理失败`, left && `${left} 项尚未办理`].filter(Boolean).join('，')
      if (kept.length) showPending(`${kept.length} 项已填好，待企业负责人签署。`)
      if (done.length) showSuccess(summary)
      ;[failures.value, outcome.value, progress.value] = [refused, passed() ? summary : '', undefined]
      setTicked(new Map([...ticked.value].filter(([id]) => !finishedIds.has(id))))
      fetchedForms.clear()
      void check()
      how.done?.()
    }
  }

  /** Takes the chosen action on all entities that allow it. Resolves after the first batch, so that a form can show its errors; `ended` resolves at the end. */
  function take(body: FormValues = {}) {
    const offer = chosen.value
    if (!offer || running.value || checking.value || can.value.length === 0) return Promise.resolve({ ended: Promise.resolve() })
    return new Promise<{ ended: Promise<void> }>((resolve, reject) => {
      let begun = false
      const ended: Promise<void> = takeAll(offer, body, () => { begun = true; resolve({ ended }) })
        .catch((thrown: unknown) => (begun ? showProblem(thrown) : reject(asProblem(thrown))))
    })
  }

  return reactive({
    things, offers, chosen, can, checking, problem, progress, running, outcome, verdict, tick, check, choose, take,
    /** The server has answered, and offers nothing. */
    idle: computed(() => checkResult.value?.offers.length === 0),
    has: (id: string) => ticked.value.has(id),
    clear: () => tick(things.value, false),
    stop: () => { if (progress.value) progress.value.stopping = true },
  })
}

export type Many = ReturnType<typeof useBulkAction>
