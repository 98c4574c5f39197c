import { computed } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import { useLoad } from '@/ui/useLoad'
import type { Choices } from './choices'

const loadersByDuty = {
  keepEquipment: () => get('/api/equipment/borrowers'),
  runTraining: () => get('/api/training-sessions/trainers'),
  keepStaffFiles: () => get('/api/experts/candidates'),
}

/** Everybody on post in the city, for a form that needs this permission; nobody for a user who lacks it. */
export function useColleagues(duty: keyof typeof loadersByDuty) {
  const { data } = useLoad(loadersByDuty[duty], useSession().may(duty))
  return computed<Choices>(() => Object.fromEntries(data.value?.map(one => [one.id, `${one.name}（${one.unit}）`]) ?? []))
}
