import { useTimeoutFn } from '@vueuse/core'
import { computed, onBeforeUnmount, onDeactivated, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useUnloadWarning } from '@/ui/useUnloadWarning'
import type { Entry, Reading } from './cause'

/** The state of one cause's page. Edits to a draft are checked against the statute texts at once, and saved after a pause. */
export function useCause(code: string) {
  /** The requested version number; 0 is the shipped version. */
  const number = ref<number>()
  const load = useLoad(() => get(`/api/causes/${code}`, { number: number.value }))
  const entry = ref<Entry>()
  const reading = shallowRef<Reading>()
  const shown = computed(() => load.data.value?.versions.find(one => one.number === load.data.value?.shown))
  const editing = computed(() => Boolean(load.data.value?.keeps) && shown.value?.state === 'drafting')
  const saved = ref({ id: '', version: 0, at: '', text: '' })
  const text = computed(() => JSON.stringify(entry.value))
  const unsaved = computed(() => editing.value && text.value !== saved.value.text)
  const problem = shallowRef<Problem>()
  const checkTimer = useTimeoutFn(() => void check(), 350, { immediate: false })
  const saveTimer = useTimeoutFn(() => void save(), 1500, { immediate: false })
  const reloadTimer = useTimeoutFn(() => void load.reload(), 1500, { immediate: false })
  let queue = Promise.resolve()

  watch(load.data, data => {
    if (!data) return
    if (data.enacting) reloadTimer.start()
    // The server's normalised copy must not overwrite what the user is typing.
    if (editing.value && shown.value?.id === saved.value.id && (unsaved.value || shown.value.version <= saved.value.version)) return
    entry.value = copyOf(data.entry)
    reading.value = data.reading
    saved.value = { id: shown.value?.id ?? '', version: shown.value?.version ?? 0, at: shown.value?.savedAt ?? '', text: text.value }
    problem.value = undefined
  }, { flush: 'sync' })

  watch(text, () => {
    checkTimer.stop()
    saveTimer.stop()
    if (!editing.value) return
    checkTimer.start()
    saveTimer.start()
  })

  async function check() {
    const checkedJson = text.value
    // A failed check is ignored here; the failure shows when the draft is saved.
    const answer = await call('POST', `/api/cause-drafts/${saved.value.id}/check`, { entry: entry.value! }).catch(() => undefined)
    if (answer && checkedJson === text.value) reading.value = answer
  }

  /** Resolves once all that was typed is saved, or `problem` says why not. */
  function save() {
    queue = queue.then(async () => {
      if (!unsaved.value) return
      const [{ id, version }, sentJson] = [saved.value, text.value]
      try {
        saved.value = { id, ...await call('PUT', `/api/cause-drafts/${id}`, { version, entry: entry.value! }), text: sentJson }
        problem.value = undefined
      }
      catch (thrown) { problem.value = asProblem(thrown) }
    })
    return queue
  }

  /** Shows a version as the server has it; what could not be saved is dropped. */
  async function show(wanted?: number) {
    await save()
    number.value = wanted
    saved.value = { ...saved.value, id: '', text: text.value }
    await load.reload()
  }

  useUnloadWarning(() => {
    if (!unsaved.value) return false
    void save()
    return true
  })
  onDeactivated(() => void save())
  onBeforeUnmount(() => void save())
  useLive(['rules', 'cause-drafts'], () => void load.reload())
  return { load, entry, reading, shown, editing, saved, unsaved, problem, save, show }
}

const copyOf = (entry: Schemas['CauseEntry']) => JSON.parse(JSON.stringify(entry)) as Entry
