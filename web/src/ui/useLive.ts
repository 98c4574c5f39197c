import { onActivated, onDeactivated, onScopeDispose } from 'vue'
import { byItself, justActed } from '@/api/client'
import type { Topic } from '@/api/words'
import type { Load } from './useLoad'

type Hearer = (topic: string, ids?: string[]) => void
const hearers = new Set<Hearer>()
const EVERYTHING = '*'
let source: EventSource | undefined
let retry = 2_000
let broken = false

// One stream for the whole tab, open while anybody listens and the tab is shown: without HTTP/2 a browser has only six connections to a server, over all its
// tabs.
function open() {
  if (source || hearers.size === 0 || document.visibilityState === 'hidden') return
  source = new EventSource('/api/live')
  source.onopen = () => { retry = 2_000 }
  source.onmessage = event => {
    const said: unknown = JSON.parse(String(event.data))
    if (typeof said === 'object' && said !== null && 'topic' in said) {
      const topic = String(said.topic)
      const ids = 'ids' in said && Array.isArray(said.ids) ? said.ids.map(String) : undefined
      // What changed while the line was down was not heard: look at all of it again.
      hearers.forEach(hear => hear(topic === 'connected' && broken ? EVERYTHING : topic, ids))
      if (topic === 'connected') broken = false
    }
  }
  source.onerror = () => {
    broken = true
    if (source?.readyState !== EventSource.CLOSED) return
    source = undefined
    setTimeout(open, retry)
    retry = Math.min(retry * 2, 60_000)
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
  open()
}

document.addEventListener('visibilitychange', () => {
  if (document.visibilityState === 'hidden') { closeLive(); return }
  if (source || hearers.size === 0) return
  broken = true
  open()
})

// Whoever is on duty watches the board without touching it; alarms that nobody answers are told outside.
const attended = () => location.pathname === '/duty' || justActed()

const waiting = new Set<() => void>()
let looking = false

// A tab runs one refresh at a time, and none twice for one wait: so a busy server is asked no faster than it answers.
async function inTurn(look: () => void) {
  waiting.add(look)
  if (looking) return
  looking = true
  try {
    for (const next of waiting) {
      waiting.delete(next)
      // A line that died without a word answers nothing for ever.
      await Promise.race([byItself(next), new Promise(resolve => setTimeout(resolve, 60_000))])
    }
  }
  finally { looking = false }
}

/**
 * Calls back when the server says "look again" about one of the topics (`orders` also hears `orders/…`).
 * Many events in half a second (or as many milliseconds as given) are one call; while the page is put aside the call waits until it is shown.
 */
export function useLive(topics: Topic | readonly Topic[], lookAgain: () => void, within = 500) {
  listen(topics, lookAgain, within, () => true)
}

/** Live updates for the detail page of one entity. Where a signal says which entities changed, this calls back only if one of the answers names one of them. An
 * answer that is missing or on its way may name anything. */
export function useLiveFor(shown: Load<unknown> | Load<unknown>[], topics: Topic | readonly Topic[], lookAgain: () => void) {
  listen(topics, lookAgain, 500, ids => [shown].flat().some(({ data, loading, problem }) => {
    if (data.value === undefined || loading.value || problem.value) return true
    const text = JSON.stringify(data.value)
    return ids.some(id => text.includes(id))
  }))
}

function listen(topics: Topic | readonly Topic[], lookAgain: () => void, within: number, shows: (ids: string[]) => boolean) {
  const names = [topics].flat()
  let shown = true
  let missed = false
  let timer: ReturnType<typeof setTimeout> | undefined

  const hear: Hearer = (said, ids) => {
    if (said !== EVERYTHING && !names.some(name => said === name || said.startsWith(`${name}/`))) return
    if (ids && !shows(ids)) return
    if (!shown) { missed = true; return }
    timer ??= setTimeout(() => { timer = undefined; if (attended()) lookAgain(); else void inTurn(lookAgain) }, within)
  }
  hearers.add(hear)
  open()

  onActivated(() => {
    shown = true
    if (missed) { missed = false; lookAgain() }
  })
  onDeactivated(() => { shown = false })
  onScopeDispose(() => {
    hearers.delete(hear)
    waiting.delete(lookAgain)
    clearTimeout(timer)
    if (hearers.size === 0) closeLive()
  })
}
