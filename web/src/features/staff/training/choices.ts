import { computed } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import type { FieldOverrides } from '@/ui/formOptions'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'

/** The courses that the user's centre runs (`own`), or that the user's unit may order (`served`), as titles keyed by id. */
export function useCourses(which: 'own' | 'served') {
  const load = useLoad(() => get('/api/courses/choices'))
  useLive('courses', () => void load.reload())
  return computed(() => Object.fromEntries((load.data.value ?? []).filter(course => course[which]).map(course => [course.id, course.title])))
}

export function useDevices() {
  const load = useLoad(() => get('/api/equipment-kinds'))
  return computed(() => Object.fromEntries((load.data.value ?? []).map(kind => [kind.code, kind.name])))
}

/** Makes a field of a form a list to choose from. */
export const choice = (field: string, choices: Record<string, string>): FieldOverrides => ({ [field]: { kind: 'choice', choices } })

export const validityText = (course: Pick<Schemas['ExamAward'], 'validMonths'>) =>
  (!course.validMonths ? '长期' : course.validMonths % 12 ? `${course.validMonths}个月` : `${course.validMonths / 12}年`)
