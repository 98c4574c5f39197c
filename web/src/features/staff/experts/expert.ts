import type { Schemas } from '@/api/served'
import { words } from '@/api/words'

export type Expert = Schemas['ReadExpertView']

export const rolesText = (one: Pick<Expert, 'roles'>) => one.roles.map(role => words.ExpertRole[role].word).join('、')
export const fieldsText = (one: Pick<Expert, 'fields'>) => one.fields.map(field => words.ExpertField[field].word).join('、')
