import { ElMessage, ElMessageBox } from 'element-plus'
import { h, ref } from 'vue'
import 'element-plus/es/components/message/style/css'
import 'element-plus/es/components/message-box/style/css'
import { asProblem } from '@/api/problem'

let pendingShownAt = 0

/** Reports that an action awaits a signature or continues in the background. Success messages are suppressed for the next second. */
export function showPending(text: string) {
  pendingShownAt = Date.now()
  ElMessage({ type: 'success', message: text, grouping: true, duration: 6000 })
}

/** Shows a brief success message. */
export function showSuccess(text: string) {
  if (Date.now() - pendingShownAt > 1000) ElMessage({ type: 'success', message: text, grouping: true })
}

const shownTexts = new Set<string>()

/** Shows any thrown value: what, why, what next, and its code. */
export function showProblem(thrown: unknown) {
  const problem = asProblem(thrown)
  if (problem.status === 401) return
  const fields = Object.values(problem.errors).flat()
  const text = [...new Set([problem.title, problem.detail, ...fields].filter(Boolean).map(part => part.replace(/。$/, '')))].join('；')
  const link = (href: string, words: string) => h('a', { href, target: '_blank', rel: 'noopener' }, words)
  const message = h('span', [`${text}（`, link(`/help/${problem.code}`, '错误代码'), '）', problem.path && link(problem.path, '去补全 ›')])
  // The same refusal is not shown twice at once.
  if (shownTexts.has(text)) return
  shownTexts.add(text)
  ElMessage({ type: 'error', message, duration: 8000, showClose: true, onClose: () => shownTexts.delete(text) })
}

/** Runs an action; on a refusal, shows it and returns undefined. */
export async function perform<T>(work: () => Promise<T>, done?: string): Promise<T | undefined> {
  try {
    const value = await work()
    if (done) showSuccess(done)
    return value
  }
  catch (thrown) {
    showProblem(thrown)
    return undefined
  }
}

/** `run` is `perform`, and `busy` is true for as long as it runs. */
export function useBusy() {
  const busy = ref(false)
  function run<T>(work: () => Promise<T>, done?: string) {
    busy.value = true
    return perform(work, done).finally(() => { busy.value = false })
  }
  return { busy, run }
}

/** Asks for confirmation before an action that cannot be undone. The text names the object. */
export async function confirmAction(text: string, verb: string): Promise<boolean> {
  try {
    await ElMessageBox.confirm(text, `确认${verb}`, { confirmButtonText: verb, cancelButtonText: '取消', type: 'warning' })
    return true
  }
  catch {
    return false
  }
}
