import { onActivated, onScopeDispose, reactive, watch, type Ref } from 'vue'

/** The library makes a cell a little narrower than its column. */
const EDGE = 2

/**
 * The pixels that each column of a table needs so that no cell is cut, by its heading.
 * They only grow, so that columns do not jump to and fro while somebody pages or sorts.
 * While the box has the class `measuring`, its cells must be as wide as their content.
 */
export function useCellWidths(box: Readonly<Ref<HTMLElement | undefined>>): ReadonlyMap<string, number> {
  const neededWidths = reactive(new Map<string, number>())

  function measure() {
    const head = box.value?.querySelector('.el-table__header tr')
    const rows = [...box.value?.querySelectorAll('.el-table__row') ?? []]
    if (!box.value || !head || rows.length === 0) return
    box.value.classList.add('measuring')
    for (const [at, { textContent }] of [...head.children].entries()) {
      const heading = textContent?.trim() ?? ''
      const widest = Math.max(...[head, ...rows].map(row => row.children[at]?.querySelector('.cell')?.getBoundingClientRect().width ?? 0))
      const need = Math.ceil(widest) + EDGE
      // A tab in the background has no size.
      if (widest > 0 && need > (neededWidths.get(heading) ?? 0)) neededWidths.set(heading, need)
    }
    box.value.classList.remove('measuring')
  }

  // Only changes inside a table count, because tooltips also appear and disappear in the box.
  const observer = new MutationObserver(all => {
    if (all.some(({ target }) => (target instanceof Element ? target : target.parentElement)?.closest('table'))) measure()
  })
  watch(box, now => {
    observer.disconnect()
    if (now) observer.observe(now, { childList: true, characterData: true, subtree: true })
  })
  onActivated(measure)
  onScopeDispose(() => observer.disconnect())
  return neededWidths
}
