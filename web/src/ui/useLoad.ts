import { onActivated, ref, shallowRef, watchEffect, type InjectionKey, type Ref, type ShallowRef } from 'vue'
import { asProblem, type Problem } from '@/api/problem'

/** A request to the server: its answer, whether it is loading, and any error. */
export interface Load<T> {
  data: ShallowRef<T | undefined>
  problem: ShallowRef<Problem | undefined>
  loading: Ref<boolean>
  /** Asks again. The old answer stays on screen until the new one is there; a late older answer is dropped. */
  reload: () => Promise<void>
}

/** Lets components inside a `LoadState` see whether a newer answer is loading. */
export const renewing: InjectionKey<() => boolean> = Symbol('renewing')

/** Asks at once, and again when the tab is opened again after more than a minute. */
export const useLoad = <T>(fetchData: () => Promise<T>, atOnce = true) => createLoad(fetchData, atOnce ? ask => ask() : undefined)

/** Like `useLoad`, and asks again whenever a reactive value changes that `fetchData` reads before its first `await`. */
export const useFollowingLoad = <T>(fetchData: () => Promise<T>) => createLoad(fetchData, watchEffect)

function createLoad<T>(fetchData: () => Promise<T>, begin?: (ask: () => void) => void): Load<T> {
  const data = shallowRef<T>()
  const problem = shallowRef<Problem>()
  const loading = ref(false)
  let latestRequest = 0
  let askedAt = 0

  async function reload() {
    const requestNo = ++latestRequest
    loading.value = true
    askedAt = Date.now()
    try {
      const answer = await fetchData()
      if (requestNo !== latestRequest) return
      data.value = answer
      problem.value = undefined
    }
    catch (thrown) {
      if (requestNo === latestRequest) problem.value = asProblem(thrown)
    }
    finally {
      if (requestNo === latestRequest) loading.value = false
    }
  }

  if (begin) {
    begin(() => void reload())
    onActivated(() => { if (Date.now() - askedAt > 60_000) void reload() })
  }
  return { data, problem, loading, reload }
}
