import { computed, ref } from 'vue'
import type { Notebook } from '../notebook/notebook'
import { notebooks } from '../sending/held'
import { digest, utf8 } from '../vault/seal'

/** A sealed notebook as stored on disk, and the URL at which anybody can verify its text, if the bureau has a public address. */
export function useSealed(book: Notebook) {
  const sheetDigest = ref('')
  if (book.visit.sheet) void digest(utf8(book.visit.sheet)).then(made => { sheetDigest.value = made })
  return {
    row: computed(() => notebooks.value.find(one => one.id === book.id)),
    sheetDigest,
    check: computed(() => sheetDigest.value && book.setting.publicAddress && `${book.setting.publicAddress}/public/paper?d=${sheetDigest.value.slice(0, 32)}`),
  }
}
