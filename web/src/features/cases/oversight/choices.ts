import { computed } from 'vue'
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'

const choiceField = (all: readonly { id: string, name: string }[] = []) =>
  ({ kind: 'choice', choices: Object.fromEntries(all.map(({ id, name }) => [id, name])) }) as const

/** Form fields for choosing an agency, a team member, or a person of an agency. */
export function useChoices() {
  const { data } = useLoad(() => get('/api/oversights/choices'))
  return {
    agency: computed(() => choiceField(data.value?.agencies)),
    member: computed(() => choiceField(data.value?.people.filter(person => person.above))),
    owner: (units: readonly string[]) => choiceField(data.value?.people.filter(person => units.includes(person.organisationId))),
  }
}
