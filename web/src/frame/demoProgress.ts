import { get } from '@/api/client'
import type { Answer } from '@/api/served'

/** Reports the progress of filling the demo city, every two seconds until it is complete. */
export function followDemo(onProgress: (progress: Answer<'/api/demo/progress'>) => void) {
  const pollLater = () => { setTimeout(() => followDemo(onProgress), 2_000) }
  void get('/api/demo/progress').then(progress => {
    onProgress(progress)
    if (progress.percent < 100) pollLater()
  }, pollLater)
}
