import { computed } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import { useLoad } from '@/ui/useLoad'

/** Loads the people who can take part in a session, and builds the form field for choosing the owner of a decision. */
export function usePeople() {
  const load = useLoad(() => get('/api/joint-sessions/people'), useSession().may('triageClues'))
  const all = computed(() => load.data.value ?? [])
  const owner = computed(() => ({
    kind: 'choice' as const,
    choices: Object.fromEntries(all.value.filter(one => one.post).map(one => [one.personId, `${one.name} · ${one.unit}`])),
  }))
  return { all, owner }
}
