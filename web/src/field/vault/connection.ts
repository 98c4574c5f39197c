import Dexie from 'dexie'
import { ref } from 'vue'

/** True when the database cannot be reopened in this page. Every read and write then waits forever, and `Disconnected.vue` asks for a reload. */
export const disconnected = ref(false)

const pauses = [0, 300, 1200]
const longestOpening = 5000
const mostRepeats = 2
const wait = (millis: number) => new Promise<false>(over => setTimeout(() => over(false), millis))

/** Whether an error, or the inner error that Dexie wrapped, is a browser's error for a lost connection. */
export function isLost(thrown: unknown): boolean {
  const { name = '', inner, failures } = (thrown ?? {}) as { name?: string, inner?: unknown, failures?: unknown[] }
  const cause = inner ?? failures?.[0]
  return cause ? isLost(cause) : ['UnknownError', 'InvalidStateError', 'AbortError'].includes(name)
}

export function disconnect() {
  disconnected.value = true
  return new Promise<never>(() => {})
}

async function reopen(db: Dexie) {
  for (const pause of pauses) {
    await wait(pause)
    // Waits until the page is visible: while the camera is in front, the attempts would be used up before any could succeed.
    if (pause > 0 && document.hidden) await new Promise(shown => document.addEventListener('visibilitychange', shown, { once: true }))
    db.close({ disableAutoOpen: false })
    if (await Promise.race([db.open().then(() => true, () => false), wait(longestOpening)])) return
  }
  await disconnect()
}

type Call = (this: unknown, ...given: unknown[]) => Promise<unknown>

/** WebKit drops the connection while the app is in the background, including while the camera is in front. This add-on opens a new connection and repeats the
 * whole failed transaction, so a transaction's function must be safe to run twice. */
export function reconnecting(db: Dexie) {
  let reopening: Promise<void> | undefined
  const reopenOnce = () => reopening ??= reopen(db).finally(() => { reopening = undefined })
  const withRetry = (call: Call): Call => function (...args) {
    if (Dexie.currentTransaction) return call.apply(this, args)
    // Only Dexie's own promises keep a live query subscribed to what the repetition reads.
    const attempt = (repeats: number): Promise<unknown> => disconnected.value ? Dexie.Promise.resolve(disconnect())
      : call.apply(this, args).catch((thrown: unknown) => {
        if (!isLost(thrown) || repeats === mostRepeats) throw thrown
        return Dexie.Promise.resolve(reopenOnce()).then(() => attempt(repeats + 1))
      })
    return attempt(0)
  }
  // Dexie's middleware sees single requests only. Every call on a table or a collection begins its transaction in `_trans`.
  const [database, table] = [db as unknown as { transaction: Call }, db.Table.prototype as unknown as { _trans: Call }]
  database.transaction = withRetry(database.transaction)
  table._trans = withRetry(table._trans)
}
