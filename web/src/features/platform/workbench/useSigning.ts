import { computed, reactive, ref, shallowRef, watch, type Ref } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { AT_ONCE } from '@/ui/bulk/useBulkAction'
import { showSuccess } from '@/ui/feedback'

export type SigningRow = Schemas['ListSigningRow']

/** The action by which a row is signed without opening it; undefined for a row that has to be opened. */
export const routineOf = ({ brief, barred }: SigningRow) => (brief?.warning || barred ? undefined : brief?.routine ?? undefined)

/** Groups rows by a key, keeping their order. */
export function groupsOf(rows: readonly SigningRow[], keyOf: (row: SigningRow) => string) {
  return [...new Set(rows.map(keyOf))].map(key => rows.filter(row => keyOf(row) === key))
}

const CHANGED_TEXT = '勾选后该事项已有改动，请重新审阅后再签批。'

/** Tracks the rows that the head has ticked and signs them through the bulk actions. Each entity is sent with the version whose summary the head was shown. */
export function useSigning(rows: Readonly<Ref<readonly SigningRow[]>>, reload: () => Promise<void>) {
  const ticked = shallowRef<readonly SigningRow[]>([])
  /** The items that were not signed, each with the reason. */
  const leftOut = shallowRef<readonly { id: string, title: string, why: string }[]>([])
  const running = ref(false)
  const has = (row: SigningRow) => ticked.value.some(one => one.item.id === row.item.id)

  function tick(targetRows: readonly SigningRow[], on: boolean) {
    const ids = targetRows.map(row => row.item.id)
    ticked.value = [...ticked.value.filter(row => !ids.includes(row.item.id)), ...on ? targetRows.filter(routineOf) : []]
    if (on) leftOut.value = leftOut.value.filter(one => !ids.includes(one.id))
  }

  function leaveOut(row: SigningRow, why: string) {
    tick([row], false)
    leftOut.value = [...leftOut.value.filter(one => one.id !== row.item.id), { id: row.item.id, title: row.brief!.title, why }]
  }

  watch(rows, now => {
    // During signing, the server reports which items have changed.
    if (running.value) return
    for (const row of ticked.value) {
      const freshRow = now.find(one => one.item.id === row.item.id)
      if (!freshRow) leaveOut(row, '该事项已不在您的待签事项中。')
      else if (!routineOf(freshRow) || JSON.stringify(freshRow.brief) !== JSON.stringify(row.brief)) leaveOut(row, CHANGED_TEXT)
    }
  })

  async function takeAction(targetRows: readonly SigningRow[], act: string, body: Record<string, string>, together: boolean) {
    const queue = [...targetRows]
    let done = 0
    while (queue.length > 0) {
      const batch = queue.splice(0, AT_ONCE)
      const request = { type: batch[0]!.item.type!, act, things: batch.map(row => ({ id: row.item.id, version: row.brief!.version })), body }
      const answer = together ? await call('POST', '/api/many/sign', request) : await call('POST', '/api/many/take', request)
      tick(batch.filter(row => answer.done.includes(row.item.id)), false)
      for (const one of answer.refused) leaveOut(batch.find(row => row.item.id === one.id)!, one.why)
      queue.unshift(...batch.filter(row => answer.untried.includes(row.item.id)))
      done += answer.done.length
    }
    return done
  }

  async function runSigning(word: string, work: () => Promise<number>) {
    if (running.value) return
    ;[running.value, leftOut.value] = [true, []]
    try {
      const done = await work()
      if (done) showSuccess(`已${word} ${done} 件${leftOut.value.length ? `，${leftOut.value.length} 件未签批` : ''}`)
    }
    finally {
      // The signed rows are still shown until the reload ends, so `running` stays true until then.
      await reload()
      running.value = false
    }
  }

  /** Signs all ticked rows, after the server has accepted the user's password or code. */
  const signTicked = (secret: string, opinion: string) => runSigning('签批', async () => {
    const tickedRows = ticked.value
    await call('POST', '/api/session/confirm', { secret })
    let done = 0
    for (const targetRows of groupsOf(tickedRows, row => `${row.item.type} ${routineOf(row)!.act}`)) {
      const { act, takesOpinion } = routineOf(targetRows[0]!)!
      done += await takeAction(targetRows, act, takesOpinion ? { opinion } : {}, true)
    }
    return done
  })

  function signOne(row: SigningRow) {
    const { act, word, takesOpinion } = routineOf(row)!
    return runSigning('签批', () => takeAction([row], act, takesOpinion ? { opinion: word } : {}, false))
  }

  const sendBack = (row: SigningRow, reason: string) => runSigning('退回', () => takeAction([row], routineOf(row)!.back!, { reason }, false))

  return reactive({ rows: computed(() => rows.value), ticked, leftOut, running, has, tick, signTicked, signOne, sendBack })
}

export type Signing = ReturnType<typeof useSigning>
