import { ElMessage } from 'element-plus'
import { showSuccess } from './feedback'

// A page without TLS has no navigator.clipboard. The old command works there, and takes no focus from a dialog.
function byCommand(text: string): boolean {
  let taken = false
  const hand = (event: ClipboardEvent) => {
    event.preventDefault()
    event.clipboardData?.setData('text/plain', text)
    taken = true
  }
  document.addEventListener('copy', hand)
  document.execCommand('copy')
  document.removeEventListener('copy', hand)
  return taken
}

/**
 * Puts a text on the clipboard and says whether it is there; with an empty `done` only if it is not.
 * It never advises a reload: a secret is shown only once.
 */
export async function copyText(text: string, done = '已复制') {
  try { await navigator.clipboard.writeText(text) }
  catch {
    if (!byCommand(text)) {
      ElMessage({ type: 'warning', message: '浏览器没有允许复制，请选中后按 Ctrl+C。' })
      return false
    }
  }
  if (done) showSuccess(done)
  return true
}
