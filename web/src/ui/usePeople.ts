import { shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { perform } from './feedback'

/** The colleagues that a form offers to choose from. */
export function usePeople() {
  const people = shallowRef<Schemas['ListPeopleRow'][]>([])
  void perform(async () => { people.value = (await get('/api/people', { size: 200 })).items })
  return people
}
