import { useEventListener, useResizeObserver } from '@vueuse/core'
import { computed, ref, type Ref } from 'vue'

/** The visible rows of a long table, and the space above and below that the others would take. Rows are all of one height. */
export function useRows<Row>(box: Readonly<Ref<HTMLElement | undefined>>, rows: () => readonly Row[], height: number) {
  const top = ref(0)
  const viewHeight = ref(900)
  const spareRows = 8
  const first = computed(() => Math.max(0, Math.min(Math.floor(top.value / height) - spareRows, rows().length - 1)))
  const last = computed(() => Math.min(rows().length, Math.ceil((top.value + viewHeight.value) / height) + spareRows))

  useEventListener(box, 'scroll', () => { top.value = box.value?.scrollTop ?? 0 }, { passive: true })
  useResizeObserver(box, ([entry]) => { if (entry && entry.contentRect.height > 0) viewHeight.value = entry.contentRect.height })

  return {
    seen: computed(() => rows().slice(first.value, last.value)),
    above: computed(() => first.value * height),
    below: computed(() => Math.max(0, (rows().length - last.value) * height)),
    /** Brings a row into the middle. */
    show(at: number) { box.value?.scrollTo({ top: Math.max(0, at * height - viewHeight.value / 2) }) },
  }
}
