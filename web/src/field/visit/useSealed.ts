import { computed, ref } from 'vue'
import type { Notebook } from '../notebook/notebook'
import { notebooks } from '../sending/held'
import { digest, utf8 } from '../vault/seal'

/** A sealed notebook as the disk has it, and the address at which anybody checks its text, if the bureau has a public one. */
export function useSealed(book: Notebook) {
  const sheetDigest = ref('')
  if (book.visit.sheet) void digest(utf8(book.visit.sheet)).then(made => { sheetDigest.value = made })
  return {
    row: computed(() => notebooks.value.find(one => one.id === book.id)),
    sheetDigest,
    check: computed(() => sheetDigest.value && book.setting.publicAddress && `${book.setting.publicAddress}/public/paper?d=${sheetDigest.value.slice(0, 32)}`),
  }
}
