import { watch } from 'vue'
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'
import { asked, type Question } from './question'

/** Loads the answer to a question in an area, and reloads it when the question or the area changes. */
export function useAnswer(question: () => Question & { division?: string, segment?: string }) {
  const load = useLoad(() => get('/api/analysis', asked(question())))
  watch(() => JSON.stringify(question()), () => load.reload())
  return load
}
