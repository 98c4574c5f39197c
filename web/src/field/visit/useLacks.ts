import { computed } from 'vue'
import { now } from '../link/clock'
import { lacksOf } from '../notebook/lacks'
import type { Notebook } from '../notebook/notebook'
import { files } from '../sending/held'
import { isUnfinished } from '../vault/store'

/** Lists everything to complete before the reading, including unfinished files: a file completed afterwards would invalidate the signatures. */
export const useLacks = (book: Notebook) => computed(() => [
  ...book.writes ? lacksOf(book, now()) : [],
  ...files.value.some(file => file.notebookId === book.id && isUnfinished(file)) ? [{ page: 'evidence', text: '有照片、录像或录音未保存完毕' }] : [],
])
