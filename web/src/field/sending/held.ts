import { liveQuery } from 'dexie'
import { computed, shallowRef } from 'vue'
import { mediumWords } from '../notebook/notes'
import { isBlank, isUnfinished, store, type FileRow, type NotebookRow } from '../vault/store'
import { vault } from '../vault/vault'

/** All notebooks and files on the phone, as stored on the disk. */
export const notebooks = shallowRef<NotebookRow[]>([])
export const files = shallowRef<FileRow[]>([])

liveQuery(() => store.notebooks.toArray())
  .subscribe(rows => { notebooks.value = rows.filter(row => !isBlank(row)).sort((one, other) => one.begunAt - other.begunAt) })
liveQuery(() => store.files.toArray()).subscribe(rows => { files.value = rows })

/** Whether a notebook is closed or its key is lost. Nobody can add to a notebook whose key is lost, so it is sent as it is. */
export const isEnded = (row: NotebookRow) => row.closed || row.vaultId !== vault.value?.id

export const notesWait = (row: NotebookRow) => (row.standing?.have ?? 0) < row.count

/** Whether a file is partly stored under a lost key. Nobody can finish it, so it is sent as it is. */
export const isRemnant = (file: FileRow, rows = notebooks.value) => isUnfinished(file) && rows.some(row => row.id === file.notebookId && isEnded(row))

/** Whether a file still has to be sent to the server. */
export const fileWaits = (file: FileRow, rows = notebooks.value) => !file.confirmed && (!!file.sha256 || isRemnant(file, rows))

export const unconfirmed = computed(() => files.value.filter(file => fileWaits(file)))

/** Whether any data would be lost if the phone were lost. */
export const anyWaits = computed(() => unconfirmed.value.length > 0 || notebooks.value.some(row => notesWait(row) || (isEnded(row) && !row.receipt)))

/** 3 张照片、1 段录像 */
export function filesText(fileRows: FileRow[]) {
  const units = { photo: '张', film: '段', sound: '段', paper: '份', signature: '个' }
  return (Object.keys(units) as FileRow['medium'][]).flatMap(medium => {
    const count = fileRows.filter(file => file.medium === medium).length
    return count > 0 ? [`${count} ${units[medium]}${mediumWords[medium]}`] : []
  }).join('、')
}
