import { onActivated, onDeactivated, onScopeDispose } from 'vue'
import { byItself, justActed } from '@/api/client'
import type { Topic } from '@/api/words'
import type { Load } from './useLoad'

type Listener = (topic: string, ids?: string[]) => void
const listeners = new Set<Listener>()
const EVERYTHING = '*'
let source: EventSource | undefined
let retryDelay = 2_000
let wasInterrupted = false

// One stream for the whole tab, open while anybody listens and the tab is shown: without HTTP/2 a browser has only six connections to a server, over all its
// tabs.
function openStream() {
  if (source || listeners.size === 0 || document.visibilityState === 'hidden') return
  source = new EventSource('/api/live')
  source.onopen = () => { retryDelay = 2_000 }
  source.onmessage = event => {
    const signal: unknown = JSON.parse(String(event.data))
    if (typeof signal === 'object' && signal !== null && 'topic' in signal) {
      const topic = String(signal.topic)
      const ids = 'ids' in signal && Array.isArray(signal.ids) ? signal.ids.map(String) : undefined
      // Changes made while the connection was down were missed, so every listener reloads.
      listeners.forEach(listener => listener(topic === 'connected' && wasInterrupted ? EVERYTHING : topic, ids))
      if (topic === 'connected') wasInterrupted = false
    }
  }
  source.onerror = () => {
    wasInterrupted = true
    if (source?.readyState !== EventSource.CLOSED) return
    source = undefined
    setTimeout(openStream, retryDelay)
    retryDelay = Math.min(retryDelay * 2, 60_000)
  }
}

/** Ends the stream, e.g. at sign-out. */
export function closeLive() {
  source?.close()
  source = undefined
}

/** The server chooses the signals by the post in which the stream was opened, so another post needs another stream. */
export function reopenLive() {
  closeLive()
  openStream()
}

document.addEventListener('visibilitychange', () => {
  if (document.visibilityState === 'hidden') { closeLive(); return }
  if (source || listeners.size === 0) return
  wasInterrupted = true
  openStream()
})

// A user on duty watches the board without touching it; unanswered alarms are sent outside the system.
const isAttended = () => location.pathname === '/duty' || justActed()

const refreshQueue = new Set<() => void>()
let isRefreshing = false

// A tab runs one refresh at a time and queues each only once, so a busy server is asked no faster than it answers.
async function queueRefresh(refresh: () => void) {
  refreshQueue.add(refresh)
  if (isRefreshing) return
  isRefreshing = true
  try {
    for (const next of refreshQueue) {
      refreshQueue.delete(next)
      // A connection that died silently never answers, so the wait is limited.
      await Promise.race([byItself(next), new Promise(resolve => setTimeout(resolve, 60_000))])
    }
  }
  finally { isRefreshing = false }
}

/** Calls back when the server signals a change in one of the topics (`orders` also matches `orders/…`). Many events within half a second (or the given
 * milliseconds) cause one call; while the page is in the background, the call waits until it is shown. */
export function useLive(topics: Topic | readonly Topic[], reload: () => void, delayMillis = 500) {
  listen(topics, reload, delayMillis, () => true)
}

/** Live updates for the detail page of one entity. If a signal lists the changed entities, this calls back only if one of the loaded answers contains one of
 * their ids. An answer that is missing or still loading counts as a match. */
export function useLiveFor(shown: Load<unknown> | Load<unknown>[], topics: Topic | readonly Topic[], reload: () => void) {
  listen(topics, reload, 500, ids => [shown].flat().some(({ data, loading, problem }) => {
    if (data.value === undefined || loading.value || problem.value) return true
    const text = JSON.stringify(data.value)
    return ids.some(id => text.includes(id))
  }))
}

function listen(topics: Topic | readonly Topic[], reload: () => void, delayMillis: number, shows: (ids: string[]) => boolean) {
  const names = [topics].flat()
  let shown = true
  let missedSignal = false
  let timer: ReturnType<typeof setTimeout> | undefined

  const listener: Listener = (signal, ids) => {
    if (signal !== EVERYTHING && !names.some(name => signal === name || signal.startsWith(`${name}/`))) return
    if (ids && !shows(ids)) return
    if (!shown) { missedSignal = true; return }
    timer ??= setTimeout(() => { timer = undefined; if (isAttended()) reload(); else void queueRefresh(reload) }, delayMillis)
  }
  listeners.add(listener)
  openStream()

  onActivated(() => {
    shown = true
    if (missedSignal) { missedSignal = false; reload() }
  })
  onDeactivated(() => { shown = false })
  onScopeDispose(() => {
    listeners.delete(listener)
    refreshQueue.delete(reload)
    clearTimeout(timer)
    if (listeners.size === 0) closeLive()
  })
}
