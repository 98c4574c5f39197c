import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue'
import { byItself, call, download, get, onLongExport } from '@/api/client'
import type { Schemas } from '@/api/served'
import { perform, showPending } from '@/ui/feedback'

export type Export = Schemas['ExportView']

/** The exports of this post that went on in the background. One that was begun in this tab is saved as soon as it is ready. */
export function useExports() {
  const all = shallowRef<Export[]>([])
  const running = computed(() => all.value.filter(one => one.state === 'running'))
  const open = ref(false)
  const awaited = new Set<string>()
  let timer: ReturnType<typeof setTimeout> | undefined
  let latest = 0

  const save = (one: Export) => perform(() => download(`/api/my/exports/${one.id}/file`), `${one.title}已下载`)

  async function load() {
    const asked = ++latest
    clearTimeout(timer)
    // While the server does not answer, the list stays and is asked for again.
    const now = await get('/api/my/exports').catch(() => all.value)
    if (asked !== latest) return
    all.value = now
    const ended = now.filter(one => one.state !== 'running' && awaited.delete(one.id))
    for (const one of ended) if (one.state === 'ready') void save(one)
    if (ended.some(one => one.state === 'failed')) open.value = true
    else if (now.length === 0 || (ended.length > 0 && running.value.length === 0)) open.value = false
    if (running.value.length > 0) timer = setTimeout(() => void byItself(() => void load()), 1000)
  }

  async function remove(one: Export) {
    awaited.delete(one.id)
    await perform(() => call('DELETE', `/api/my/exports/${one.id}`), one.state === 'running' ? '已取消导出' : '已删除')
    await load()
  }

  onLongExport(begun => {
    awaited.add(begun.id)
    all.value = [begun, ...all.value.filter(one => one.id !== begun.id)]
    showPending('已转到后台导出，完成后自动下载')
    if (open.value) void load()
    open.value = true
  })
  watch(open, now => { if (now) void load() })
  onScopeDispose(() => {
    latest++
    clearTimeout(timer)
  })
  void load()

  return { all, running, open, save, remove }
}
