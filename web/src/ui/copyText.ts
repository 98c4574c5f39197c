import { ElMessage } from 'element-plus'
import { showSuccess } from './feedback'

// A page without TLS has no navigator.clipboard. The old command works there, and takes no focus from a dialog.
function copyByCommand(text: string): boolean {
  let isCopied = false
  const onCopy = (event: ClipboardEvent) => {
    event.preventDefault()
    event.clipboardData?.setData('text/plain', text)
    isCopied = true
  }
  document.addEventListener('copy', onCopy)
  document.execCommand('copy')
  document.removeEventListener('copy', onCopy)
  return isCopied
}

/** Copies a text to the clipboard and reports the result; with an empty `done`, only a failure is shown. It never advises a reload, because a secret is shown
 * only once. */
export async function copyText(text: string, done = '已复制') {
  try { await navigator.clipboard.writeText(text) }
  catch {
    if (!copyByCommand(text)) {
      ElMessage({ type: 'warning', message: '浏览器不允许复制，请选中后按 Ctrl+C。' })
      return false
    }
  }
  if (done) showSuccess(done)
  return true
}
