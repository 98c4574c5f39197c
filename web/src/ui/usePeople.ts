import { shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { act } from './say'

/** The colleagues that a form offers to choose from. */
export function usePeople() {
  const people = shallowRef<Schemas['ListPeopleRow'][]>([])
  void act(async () => { people.value = (await get('/api/people', { size: 200 })).items })
  return people
}
