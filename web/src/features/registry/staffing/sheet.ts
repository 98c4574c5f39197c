import { computed, ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { showProblem } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'

/** The kind of import; the interface document knows its addresses only with a placeholder. */
export const peopleKind: string = 'people'

export type Sheet = Schemas['PeopleSheetView']
export type Row = Schemas['PeopleSheetRowView']
export type Remark = Schemas['PeopleRemark']
export type Unit = Schemas['CaseCoverUnitView']
export type Part = Schemas['CaseCoverPartView']

export const unapproved = '待局领导批准'
/** Those who are lacking have their posts as soon as the head approves. */
export const awaitsHead = (part: Part) => part.holders.filter(one => one.why === unapproved).length >= part.missing
/** The parts for which somebody has to be found, those that stop every case first. */
export const gapsOf = (unit: Unit) =>
  unit.parts.filter(part => part.missing && !awaitsHead(part)).sort((one, other) => Number(one.onlyLarge) - Number(other.onlyLarge))

export const keyOf = (row: Row) => `${row.sheet ?? ''}|${row.number}`
export const has = (row: Row, kind: Remark['kind']) => row.remarks.some(remark => remark.kind === kind)

/** The sheet in hand. Each correction shows at once and is sent after those before it; the server answers with all that follows from it. */
export function useSheet() {
  const load = useLoad(() => get('/api/people-sheet'))
  // Corrections that the server does not have yet.
  const typed = shallowRef<Row[]>()
  const failed = shallowRef<Problem>()
  const saving = ref(false)
  const rows = computed<readonly Row[]>(() => typed.value ?? load.data.value?.rows ?? [])
  const at = (column: string) => load.data.value!.columns.indexOf(column)
  let sending = Promise.resolve()

  async function send() {
    const sent = typed.value
    if (!sent) return
    saving.value = true
    try {
      const { batchId, version } = load.data.value!
      const kept = await call('POST', `/api/imports/${peopleKind}/rows`, {
        batchId, version, rows: sent.map(({ number, sheet, cells }) => ({ number, sheet, cells })),
      })
      // Should the next question fail, the correction after it must still name the right batch and version.
      load.data.value = { ...load.data.value!, batchId: sent.length ? kept.id : null, version: kept.version }
      load.data.value = await get('/api/people-sheet')
      if (typed.value === sent) typed.value = undefined
      failed.value = undefined
    }
    catch (thrown) {
      failed.value = asProblem(thrown)
      if (failed.value.status !== 409) return
      showProblem(thrown)
      await load.reload()
      typed.value = failed.value = undefined
    }
    finally { saving.value = false }
  }

  /** Settles once the server has everything, or has refused it. */
  const save = () => (sending = sending.then(send))

  function put(now: Row[]) {
    typed.value = now
    void save()
  }

  const withCell = (row: Row, column: string, value: string): Row => ({ ...row, cells: row.cells.map((cell, index) => (index === at(column) ? value : cell)) })

  return {
    load, rows, failed, saving, save, at,
    unsaved: computed(() => typed.value !== undefined),
    /** After another sheet was sent, or this one taken. */
    async renew() {
      typed.value = failed.value = undefined
      await load.reload()
    },
    set: (row: Row, column: string, value: string) => put(rows.value.map(one => (keyOf(one) === keyOf(row) ? withCell(one, column, value) : one))),
    /** The same answer settles every row of which the same was asked. */
    settle: (remark: Remark, word: string) => put(rows.value.map(row => {
      const fix = row.remarks.find(one => one.message === remark.message)?.fixes.find(one => one.word === word)
      return fix ? withCell(row, remark.column, fix.value) : row
    })),
    add(...people: Record<string, string>[]) {
      const last = Math.max(1, ...rows.value.map(row => row.number))
      put([...rows.value, ...people.map((cells, index) => ({
        number: last + 1 + index, sheet: null, cells: load.data.value!.columns.map(column => cells[column] ?? ''), userName: '', remarks: [],
      }))])
    },
    remove: (gone: readonly Row[]) => put(rows.value.filter(row => !gone.some(one => keyOf(one) === keyOf(row)))),
  }
}

export type SheetInHand = ReturnType<typeof useSheet>
