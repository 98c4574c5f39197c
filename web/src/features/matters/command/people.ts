import { computed } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import { useLoad } from '@/ui/useLoad'

/** Who can take part in a session, and as a field of a form, who can be given a decision. */
export function usePeople() {
  const load = useLoad(() => get('/api/joint-sessions/people'), useSession().may('triageClues'))
  const all = computed(() => load.data.value ?? [])
  const owner = computed(() => ({
    kind: 'choice' as const,
    choices: Object.fromEntries(all.value.filter(one => one.post).map(one => [one.personId, `${one.name} · ${one.unit}`])),
  }))
  return { all, owner }
}
