import { computed, onBeforeUnmount, reactive, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { useLoad } from '@/ui/useLoad'
import { contentOf, partOf, type RecordContent } from './record'

/** An open record: what the officer types is kept at once, one write after the other, and never over somebody else's. */
export function useRecord(id: string) {
  const load = useLoad(() => get(`/api/inspections/${id}`))
  const content = ref<RecordContent>()
  const times = reactive({ startedAt: '', endedAt: null as string | null })
  const version = ref(0)
  const faults = shallowRef<Schemas['SealCheckFault'][]>([])
  const saving = ref<'kept' | 'typing' | 'writing' | 'stopped'>('kept')
  const problem = shallowRef<Problem>()
  let dirty = false
  let timer: ReturnType<typeof setTimeout> | undefined
  let writing: Promise<void> | undefined
  let filling = false

  watch(load.data, now => {
    if (!now || dirty) return
    filling = true
    content.value = contentOf(now)
    times.startedAt = now.startedAt
    times.endedAt = now.endedAt
    version.value = now.version
    queueMicrotask(() => { filling = false })
    void check()
  })

  watch([content, times], () => {
    if (filling || saving.value === 'stopped' || !content.value) return
    dirty = true
    saving.value = 'typing'
    clearTimeout(timer)
    timer = setTimeout(() => void write(), 900)
  }, { deep: true })
  onBeforeUnmount(() => void settle())

  async function write() {
    clearTimeout(timer)
    while (writing) await writing
    const written = content.value
    if (!dirty || !written) return
    dirty = false
    saving.value = 'writing'
    writing = (async () => {
      try {
        const answer = await call('PUT', `/api/inspections/${id}`, {
          version: version.value, startedAt: times.startedAt, endedAt: times.endedAt, content: written,
        })
        version.value = answer.version
        problem.value = undefined
        saving.value = dirty ? 'typing' : 'kept'
        if (answer.signaturesDropped > 0) await load.reload()
        else await check()
      }
      catch (thrown) {
        dirty = true
        problem.value = asProblem(thrown)
        // Somebody else wrote: stop, so that nothing of theirs is lost; the person decides.
        saving.value = problem.value.changedByOther ? 'stopped' : 'typing'
      }
      finally { writing = undefined }
    })()
    await writing
  }

  /** Everything typed is at the server. */
  async function settle() {
    if (saving.value !== 'stopped') await write()
  }

  async function check() {
    faults.value = (await get(`/api/inspections/${id}/check`).catch(() => ({ faults: [] }))).faults
  }

  /** Looks again after a photo, a signature or somebody else's change. Own unsaved words are given up only when asked. */
  async function again(giveUp = false) {
    if (giveUp) { dirty = false; saving.value = 'kept'; problem.value = undefined }
    await load.reload()
    if (load.data.value) version.value = load.data.value.version
    await check()
  }

  /** A photo or a signature raises the version too. What is typed meanwhile is written when the new version has been read. */
  async function change(send: () => Promise<unknown>) {
    await settle()
    while (writing) await writing
    writing = send().then(() => again()).finally(() => { writing = undefined })
    await writing
  }

  const faultsBy = computed(() => {
    const counts: Record<string, number> = {}
    for (const fault of faults.value) counts[partOf(fault.field)] = (counts[partOf(fault.field)] ?? 0) + 1
    return counts
  })

  return { load, content, times, version, faults, faultsBy, saving, problem, settle, again, change }
}
