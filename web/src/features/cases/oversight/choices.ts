import { computed } from 'vue'
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'

const among = (all: readonly { id: string, name: string }[] = []) =>
  ({ kind: 'choice', choices: Object.fromEntries(all.map(({ id, name }) => [id, name])) }) as const

/** Fields of forms that choose an agency, a member of a team, or somebody of an agency. */
export function useChoices() {
  const { data } = useLoad(() => get('/api/oversights/choices'))
  return {
    agency: computed(() => among(data.value?.agencies)),
    member: computed(() => among(data.value?.people.filter(person => person.above))),
    owner: (units: readonly string[]) => among(data.value?.people.filter(person => units.includes(person.organisationId))),
  }
}
