import { computed, onBeforeUnmount, reactive, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { useLoad } from '@/ui/useLoad'
import { contentOf, partOf, type RecordContent } from './record'

/** Edits an open record. Typed changes are saved at once, one request after another, and never overwrite another user's changes. */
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
  let pendingWrite: Promise<void> | undefined
  let isFilling = false

  watch(load.data, now => {
    if (!now || dirty) return
    isFilling = true
    content.value = contentOf(now)
    times.startedAt = now.startedAt
    times.endedAt = now.endedAt
    version.value = now.version
    queueMicrotask(() => { isFilling = false })
    void loadFaults()
  })

  watch([content, times], () => {
    if (isFilling || saving.value === 'stopped' || !content.value) return
    dirty = true
    saving.value = 'typing'
    clearTimeout(timer)
    timer = setTimeout(() => void saveDraft(), 900)
  }, { deep: true })
  onBeforeUnmount(() => void settle())

  async function saveDraft() {
    clearTimeout(timer)
    while (pendingWrite) await pendingWrite
    const draftContent = content.value
    if (!dirty || !draftContent) return
    dirty = false
    saving.value = 'writing'
    pendingWrite = (async () => {
      try {
        const answer = await call('PUT', `/api/inspections/${id}`, {
          version: version.value, startedAt: times.startedAt, endedAt: times.endedAt, content: draftContent,
        })
        version.value = answer.version
        problem.value = undefined
        saving.value = dirty ? 'typing' : 'kept'
        if (answer.signaturesDropped > 0) await load.reload()
        else await loadFaults()
      }
      catch (thrown) {
        dirty = true
        problem.value = asProblem(thrown)
        // Another user changed the record. Saving stops so that their changes are not lost, and the current user decides what to do.
        saving.value = problem.value.changedByOther ? 'stopped' : 'typing'
      }
      finally { pendingWrite = undefined }
    })()
    await pendingWrite
  }

  /** Saves all pending changes to the server. */
  async function settle() {
    if (saving.value !== 'stopped') await saveDraft()
  }

  async function loadFaults() {
    faults.value = (await get(`/api/inspections/${id}/check`).catch(() => ({ faults: [] }))).faults
  }

  /** Reloads the record after a photo, a signature or another user's change. Unsaved text is discarded only if `giveUp` is set. */
  async function again(giveUp = false) {
    if (giveUp) { dirty = false; saving.value = 'kept'; problem.value = undefined }
    await load.reload()
    if (load.data.value) version.value = load.data.value.version
    await loadFaults()
  }

  /** A photo or a signature also raises the version. Text typed meanwhile is saved after the new version has been read. */
  async function change(send: () => Promise<unknown>) {
    await settle()
    while (pendingWrite) await pendingWrite
    pendingWrite = send().then(() => again()).finally(() => { pendingWrite = undefined })
    await pendingWrite
  }

  const faultsBy = computed(() => {
    const counts: Record<string, number> = {}
    for (const fault of faults.value) counts[partOf(fault.field)] = (counts[partOf(fault.field)] ?? 0) + 1
    return counts
  })

  return { load, content, times, version, faults, faultsBy, saving, problem, settle, again, change }
}
