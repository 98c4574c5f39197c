import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue'
import { byItself, call, download, get, onLongExport } from '@/api/client'
import type { Schemas } from '@/api/served'
import { perform, showPending } from '@/ui/feedback'

export type Export = Schemas['ExportView']

/** This post's background exports. An export started in this tab is downloaded as soon as it is ready. */
export function useExports() {
  const all = shallowRef<Export[]>([])
  const running = computed(() => all.value.filter(one => one.state === 'running'))
  const open = ref(false)
  const awaitedIds = new Set<string>()
  let timer: ReturnType<typeof setTimeout> | undefined
  let latestRequest = 0

  const save = (one: Export) => perform(() => download(`/api/my/exports/${one.id}/file`), `${one.title}已下载`)

  async function load() {
    const requestNo = ++latestRequest
    clearTimeout(timer)
    // While the server does not answer, the list is kept and requested again.
    const now = await get('/api/my/exports').catch(() => all.value)
    if (requestNo !== latestRequest) return
    all.value = now
    const endedExports = now.filter(one => one.state !== 'running' && awaitedIds.delete(one.id))
    for (const one of endedExports) if (one.state === 'ready') void save(one)
    if (endedExports.some(one => one.state === 'failed')) open.value = true
    else if (now.length === 0 || (endedExports.length > 0 && running.value.length === 0)) open.value = false
    if (running.value.length > 0) timer = setTimeout(() => void byItself(() => void load()), 1000)
  }

  async function remove(one: Export) {
    awaitedIds.delete(one.id)
    await perform(() => call('DELETE', `/api/my/exports/${one.id}`), one.state === 'running' ? '已取消导出' : '已删除')
    await load()
  }

  onLongExport(newExport => {
    awaitedIds.add(newExport.id)
    all.value = [newExport, ...all.value.filter(one => one.id !== newExport.id)]
    showPending('已转到后台导出，完成后自动下载')
    if (open.value) void load()
    open.value = true
  })
  watch(open, now => { if (now) void load() })
  onScopeDispose(() => {
    latestRequest++
    clearTimeout(timer)
  })
  void load()

  return { all, running, open, save, remove }
}
