import type { Schemas } from '@/api/served'
import { touches, type Hours } from './hours'

type Person = Schemas['ReadWeekPerson']

/** A pair of officers who go out together on a day; `free` if both can be dispatched. `made` holds their visits with recorded hours, `visits` those without. */
export interface Crew { key: string, people: Person[], visits: Schemas['ReadWeekEntry'][], made: Hours[], free: boolean }

const FULL_DAY = 4

/** Lists the pairs that have visits on a day, then pairs up the officers without visits within each unit. Those with the least to do come first. */
export function crewsOf({ people, planned, recorded }: Pick<Schemas['ReadWeekWeek'], 'people' | 'planned' | 'recorded'>, day: string): Crew[] {
  const crews = new Map<string, Crew>()
  const made = recorded.filter(one => touches(one, day))
  const visits = [...made.map(one => one.task), ...planned.filter(one => one.visitOn === day && !recorded.some(each => each.task.id === one.id))]
  const openVisits = visits.filter(one => ['dispatched', 'accepted', 'onSite'].includes(one.state))
  const hasTime = (person: Person) => !person.off.includes(day) && openVisits.filter(one => one.crew.includes(person.personId)).length < FULL_DAY
  for (const visit of visits) {
    const key = [...visit.crew].sort().join()
    const pair = visit.crew.flatMap(id => people.filter(one => one.personId === id))
    const crew = crews.get(key) ?? { key, people: pair, visits: [], made: [], free: pair.length > 1 && pair.every(hasTime) }
    const hours = made.find(one => one.task.id === visit.id)
    crews.set(key, hours ? { ...crew, made: [...crew.made, hours] } : { ...crew, visits: [...crew.visits, visit] })
  }
  const busyPeople = [...crews.values()].flatMap(crew => crew.people)
  const idlePeople = people.filter(one => one.inspects && !busyPeople.includes(one) && !one.off.includes(day)).sort((a, b) => a.open - b.open)
  while (idlePeople.length) {
    const first = idlePeople.shift()!
    const mateIndex = idlePeople.findIndex(one => one.unit === first.unit)
    const pair = [first, ...mateIndex < 0 ? [] : idlePeople.splice(mateIndex, 1)]
    crews.set(first.personId, { key: first.personId, people: pair, visits: [], made: [], free: pair.length > 1 })
  }
  return [...crews.values()].sort((a, b) => Number(b.free) - Number(a.free) || a.visits.length - b.visits.length || a.made.length - b.made.length)
}
