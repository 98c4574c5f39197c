import { say } from '../ui/feedback'
import { store } from '../vault/store'
import { vault } from '../vault/vault'
import { finishRescuedFile, rescuedPrefix, type RescuedFile } from './files'
import { openNotebook } from './notebook'

/** After unlocking, adds notes for the files that were rescued from a lost database connection. A file encrypted with a lost key is sent as it is, like any
 * unfinished file. */
export async function noteRescuedFiles() {
  for (const rescued of await store.plain.where(':id').startsWith(rescuedPrefix).toArray() as RescuedFile[]) {
    const row = await store.files.get(rescued.fileId)
    const notebook = row && await store.notebooks.get(row.notebookId)
    if (row && notebook && !notebook.closed && notebook.vaultId === vault.value?.id) {
      await finishRescuedFile(await openNotebook(notebook.id), row, rescued)
      say('未保存完的内容已补入记录')
    }
    await store.plain.delete(rescuedPrefix + rescued.fileId)
  }
}
