import { reactive, watch } from 'vue'
import type { Setting } from '../notebook/notebook'
import { kept } from '../vault/shelf'
import type { NotebookRow } from '../vault/store'
import { stage } from '../vault/vault'
import { notebooks } from './held'

const names = reactive(new Map<string, string | undefined>())

watch([notebooks, stage], async () => {
  for (const { id, taskNumber } of stage.value === 'open' ? notebooks.value : [])
    if (!names.has(id) || names.get(id) === taskNumber) names.set(id, (await kept<Setting>(`setting ${id}`))?.job.target)
}, { immediate: true })

/** The name of the party that a notebook's visit concerns, even after its task has left the pack. Under a lost key, only the task number. */
export const nameOf = (row: NotebookRow) => names.get(row.id) ?? row.taskNumber
