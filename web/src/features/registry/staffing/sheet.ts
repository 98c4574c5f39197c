import { computed, ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { showProblem } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'

/** The kind of import. The API document lists its paths only with a placeholder for the kind. */
export const peopleKind: string = 'people'

export type Sheet = Schemas['PeopleSheetView']
export type Row = Schemas['PeopleSheetRowView']
export type Remark = Schemas['PeopleRemark']
export type Unit = Schemas['CaseCoverUnitView']
export type Part = Schemas['CaseCoverPartView']

export const unapproved = '待局领导批准'
/** Whether every vacancy in the part will be filled as soon as the head approves the pending posts. */
export const awaitsHead = (part: Part) => part.holders.filter(one => one.why === unapproved).length >= part.missing
/** The parts that still need somebody. Parts that block every case come first. */
export const gapsOf = (unit: Unit) =>
  unit.parts.filter(part => part.missing && !awaitsHead(part)).sort((one, other) => Number(one.onlyLarge) - Number(other.onlyLarge))

export const keyOf = (row: Row) => `${row.sheet ?? ''}|${row.number}`
export const has = (row: Row, kind: Remark['kind']) => row.remarks.some(remark => remark.kind === kind)

/** The sheet being edited. Each correction shows at once and is sent after the earlier corrections; the server responds with all its consequences. */
export function useSheet() {
  const load = useLoad(() => get('/api/people-sheet'))
  // Corrections that the server does not have yet.
  const unsavedRows = shallowRef<Row[]>()
  const failed = shallowRef<Problem>()
  const saving = ref(false)
  const rows = computed<readonly Row[]>(() => unsavedRows.value ?? load.data.value?.rows ?? [])
  const at = (column: string) => load.data.value!.columns.indexOf(column)
  let sendQueue = Promise.resolve()

  async function send() {
    const sentRows = unsavedRows.value
    if (!sentRows) return
    saving.value = true
    try {
      const { batchId, version } = load.data.value!
      const savedBatch = await call('POST', `/api/imports/${peopleKind}/rows`, {
        batchId, version, rows: sentRows.map(({ number, sheet, cells }) => ({ number, sheet, cells })),
      })
      // If the following request fails, the next correction must still name the right batch and version.
      load.data.value = { ...load.data.value!, batchId: sentRows.length ? savedBatch.id : null, version: savedBatch.version }
      load.data.value = await get('/api/people-sheet')
      if (unsavedRows.value === sentRows) unsavedRows.value = undefined
      failed.value = undefined
    }
    catch (thrown) {
      failed.value = asProblem(thrown)
      if (failed.value.status !== 409) return
      showProblem(thrown)
      await load.reload()
      unsavedRows.value = failed.value = undefined
    }
    finally { saving.value = false }
  }

  /** Resolves once the server has stored or refused all corrections. */
  const save = () => (sendQueue = sendQueue.then(send))

  function updateRows(now: Row[]) {
    unsavedRows.value = now
    void save()
  }

  const withCell = (row: Row, column: string, value: string): Row => ({ ...row, cells: row.cells.map((cell, index) => (index === at(column) ? value : cell)) })

  return {
    load, rows, failed, saving, save, at,
    unsaved: computed(() => unsavedRows.value !== undefined),
    /** Discards unsaved corrections and reloads, after another sheet was uploaded or this sheet was imported. */
    async renew() {
      unsavedRows.value = failed.value = undefined
      await load.reload()
    },
    set: (row: Row, column: string, value: string) => updateRows(rows.value.map(one => (keyOf(one) === keyOf(row) ? withCell(one, column, value) : one))),
    /** Applies the chosen fix to every row that has the same remark. */
    settle: (remark: Remark, word: string) => updateRows(rows.value.map(row => {
      const fix = row.remarks.find(one => one.message === remark.message)?.fixes.find(one => one.word === word)
      return fix ? withCell(row, remark.column, fix.value) : row
    })),
    add(...people: Record<string, string>[]) {
      const last = Math.max(1, ...rows.value.map(row => row.number))
      updateRows([...rows.value, ...people.map((cells, index) => ({
        number: last + 1 + index, sheet: null, cells: load.data.value!.columns.map(column => cells[column] ?? ''), userName: '', remarks: [],
      }))])
    },
    remove: (removedRows: readonly Row[]) => updateRows(rows.value.filter(row => !removedRows.some(one => keyOf(one) === keyOf(row)))),
  }
}

export type SheetInHand = ReturnType<typeof useSheet>
