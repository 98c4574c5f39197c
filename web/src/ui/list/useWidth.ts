import { useResizeObserver } from '@vueuse/core'
import { ref, type Ref } from 'vue'

type Element = Readonly<Ref<HTMLElement | undefined>>

/** Inner width of an element in pixels, 0 while it is not on the page. */
export const useWidth = (element: Element) => useSize(element, 'width')

/** Its inner height, likewise. */
export const useHeight = (element: Element) => useSize(element, 'height')

function useSize(element: Element, side: 'width' | 'height'): Readonly<Ref<number>> {
  const size = ref(0)
  // A tab in the background has no size: it keeps the one it had.
  useResizeObserver(element, ([entry]) => { if (entry && entry.contentRect[side] > 0) size.value = entry.contentRect[side] })
  return size
}
