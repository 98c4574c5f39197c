import { computed, reactive, ref, shallowRef, watch, type Ref } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { AT_ONCE } from '@/ui/bulk/useBulkAction'
import { showSuccess } from '@/ui/feedback'

export type SigningRow = Schemas['ListSigningRow']

/** The action by which a row is signed without opening it; undefined for a row that has to be opened. */
export const routineOf = ({ brief, barred }: SigningRow) => (brief?.warning || barred ? undefined : brief?.routine ?? undefined)

/** Rows that have something in common, in their order. */
export function groupsOf(rows: readonly SigningRow[], keyOf: (row: SigningRow) => string) {
  return [...new Set(rows.map(keyOf))].map(key => rows.filter(row => keyOf(row) === key))
}

const CHANGED = '您勾选以后，这一件有了改动。请重新看过再签。'

/** The rows that the head has ticked, and signing them through the bulk actions. Each entity is sent with the version whose paragraph he was shown. */
export function useSigning(rows: Readonly<Ref<readonly SigningRow[]>>, reload: () => Promise<void>) {
  const ticked = shallowRef<readonly SigningRow[]>([])
  /** What was not signed, and why. */
  const leftOut = shallowRef<readonly { id: string, title: string, why: string }[]>([])
  const running = ref(false)
  const has = (row: SigningRow) => ticked.value.some(one => one.item.id === row.item.id)

  function tick(some: readonly SigningRow[], on: boolean) {
    const ids = some.map(row => row.item.id)
    ticked.value = [...ticked.value.filter(row => !ids.includes(row.item.id)), ...on ? some.filter(routineOf) : []]
    if (on) leftOut.value = leftOut.value.filter(one => !ids.includes(one.id))
  }

  function leaveOut(row: SigningRow, why: string) {
    tick([row], false)
    leftOut.value = [...leftOut.value.filter(one => one.id !== row.item.id), { id: row.item.id, title: row.brief!.title, why }]
  }

  watch(rows, now => {
    // While he signs, the server says what has changed.
    if (running.value) return
    for (const row of ticked.value) {
      const fresh = now.find(one => one.item.id === row.item.id)
      if (!fresh) leaveOut(row, '这一件已经不在您的待签事项里。')
      else if (!routineOf(fresh) || JSON.stringify(fresh.brief) !== JSON.stringify(row.brief)) leaveOut(row, CHANGED)
    }
  })

  async function take(some: readonly SigningRow[], act: string, body: Record<string, string>, together: boolean) {
    const queue = [...some]
    let done = 0
    while (queue.length > 0) {
      const part = queue.splice(0, AT_ONCE)
      const ask = { type: part[0]!.item.type!, act, things: part.map(row => ({ id: row.item.id, version: row.brief!.version })), body }
      const answer = together ? await call('POST', '/api/many/sign', ask) : await call('POST', '/api/many/take', ask)
      tick(part.filter(row => answer.done.includes(row.item.id)), false)
      for (const one of answer.refused) leaveOut(part.find(row => row.item.id === one.id)!, one.why)
      queue.unshift(...part.filter(row => answer.untried.includes(row.item.id)))
      done += answer.done.length
    }
    return done
  }

  async function run(word: string, work: () => Promise<number>) {
    if (running.value) return
    ;[running.value, leftOut.value] = [true, []]
    try {
      const done = await work()
      if (done) showSuccess(`已${word} ${done} 件${leftOut.value.length ? `，${leftOut.value.length} 件没有签` : ''}`)
    }
    finally {
      // Until then the signed rows are still shown.
      await reload()
      running.value = false
    }
  }

  /** Signs all that is ticked, after the server has taken his password or code. */
  const signTicked = (secret: string, opinion: string) => run('签批', async () => {
    const chosen = ticked.value
    await call('POST', '/api/session/confirm', { secret })
    let done = 0
    for (const some of groupsOf(chosen, row => `${row.item.type} ${routineOf(row)!.act}`)) {
      const { act, takesOpinion } = routineOf(some[0]!)!
      done += await take(some, act, takesOpinion ? { opinion } : {}, true)
    }
    return done
  })

  function signOne(row: SigningRow) {
    const { act, word, takesOpinion } = routineOf(row)!
    return run('签批', () => take([row], act, takesOpinion ? { opinion: word } : {}, false))
  }

  const sendBack = (row: SigningRow, reason: string) => run('退回', () => take([row], routineOf(row)!.back!, { reason }, false))

  return reactive({ rows: computed(() => rows.value), ticked, leftOut, running, has, tick, signTicked, signOne, sendBack })
}

export type Signing = ReturnType<typeof useSigning>
