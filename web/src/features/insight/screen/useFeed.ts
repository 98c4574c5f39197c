import { onScopeDispose, shallowReactive } from 'vue'
import { asProblem, type Problem } from '@/api/problem'

/** A query that is polled. The last data is kept while later requests fail, but is cleared when access is denied. */
export interface Feed<T = unknown> {
  data?: T
  /** The time when the data arrived, by this machine's clock. */
  at?: number
  problem?: Problem
  readonly every: number
  readonly refresh: () => Promise<void>
}

const RETRY_DELAY = 10_000

/** The next request waits for the previous response, so a slow server never gets two requests at once, and only one timer is held. */
export function useFeed<T>(question: () => Promise<T>, every: number): Feed<T> {
  let timer: ReturnType<typeof setTimeout> | undefined
  let latestRequest = 0
  const feed = shallowReactive<Feed<T>>({ every, refresh })

  async function refresh() {
    clearTimeout(timer)
    const thisRequest = ++latestRequest
    const result = await question().then(data => ({ data, at: Date.now(), problem: undefined }), (thrown: unknown) => ({ problem: asProblem(thrown) }))
    if (thisRequest !== latestRequest) return
    Object.assign(feed, result, result.problem?.status === 401 || result.problem?.status === 403 ? { data: undefined, at: undefined } : {})
    timer = setTimeout(() => void refresh(), result.problem ? Math.min(every, RETRY_DELAY) : every)
  }

  void refresh()
  onScopeDispose(() => { latestRequest++; clearTimeout(timer) })
  return feed
}

/** Whether the feed's last request failed, or its data is older than two polling periods. */
export const isStale = (feed: Feed, now: number) => feed.problem !== undefined || (feed.at !== undefined && now - feed.at > 2 * feed.every + 5_000)
