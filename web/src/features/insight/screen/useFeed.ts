import { onScopeDispose, shallowReactive } from 'vue'
import { asProblem, type Problem } from '@/api/problem'

/** One question that is asked again and again. Its last answer stays while later ones fail, but not once the right to it has ended. */
export interface Feed<T = unknown> {
  data?: T
  /** When that answer came, by this machine's clock. */
  at?: number
  problem?: Problem
  readonly every: number
  readonly refresh: () => Promise<void>
}

const AFTER_FAILURE = 10_000

/** The next request waits for the last answer, so a slow server is never asked twice at once, and only one timer is held. */
export function useFeed<T>(question: () => Promise<T>, every: number): Feed<T> {
  let timer: ReturnType<typeof setTimeout> | undefined
  let turn = 0
  const feed = shallowReactive<Feed<T>>({ every, refresh })

  async function refresh() {
    clearTimeout(timer)
    const mine = ++turn
    const got = await question().then(data => ({ data, at: Date.now(), problem: undefined }), (thrown: unknown) => ({ problem: asProblem(thrown) }))
    if (mine !== turn) return
    Object.assign(feed, got, got.problem?.status === 401 || got.problem?.status === 403 ? { data: undefined, at: undefined } : {})
    timer = setTimeout(() => void refresh(), got.problem ? Math.min(every, AFTER_FAILURE) : every)
  }

  void refresh()
  onScopeDispose(() => { turn++; clearTimeout(timer) })
  return feed
}

/** Its last question failed, or its answer is older than two of its periods. */
export const isStale = (feed: Feed, now: number) => feed.problem !== undefined || (feed.at !== undefined && now - feed.at > 2 * feed.every + 5_000)
