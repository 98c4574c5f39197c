import { useEventListener } from '@vueuse/core'

/** The browser asks before it reloads or closes the window while something would be lost. */
export function useUnloadWarning(wouldLose: () => boolean) {
  useEventListener('beforeunload', event => {
    if (!wouldLose()) return
    event.preventDefault()
    // Chromium before 119 looks at this alone.
    event.returnValue = '有内容未保存'
  })
}
