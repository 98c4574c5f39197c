import type { Schemas } from '@/api/served'

export type AccountPost = Schemas['AccountEndpointsPostView']
export type Account = Schemas['AccountEndpointsAccountView']
export type Role = Schemas['Role']

export interface PostDraft { title: string, role: Role | '', organisation: string, division: string, enterpriseId: string, days: [string, string] | null }

/** Posts of these roles belong to one enterprise. */
export const isOfEnterprise = (role: Role | '') => role === 'enterprise' || role === 'enterpriseClerk'

export const emptyPost = (): PostDraft => ({ title: '', role: '', organisation: '', division: '', enterpriseId: '', days: null })

/** What the server takes: the division's name is kept beside its code. */
export const postRequest = (draft: PostDraft, divisionName: string) => ({
  title: draft.title.trim(), role: draft.role as Role, organisationId: null, organisation: draft.organisation.trim(),
  division: draft.division, divisionName, enterpriseId: isOfEnterprise(draft.role) ? draft.enterpriseId.trim() : null,
  since: draft.days?.[0] ?? null, until: draft.days?.[1] ?? null,
})

export const postFaults = (draft: PostDraft, prefix = '') => ({
  [`${prefix}title`]: draft.title.trim() ? undefined : ['请填写岗位名称'],
  [`${prefix}role`]: draft.role ? undefined : ['请选择角色'],
  [`${prefix}organisation`]: draft.organisation.trim() ? undefined : ['请填写所在单位'],
  [`${prefix}division`]: draft.division ? undefined : ['请选择管辖范围'],
  [`${prefix}enterpriseId`]: isOfEnterprise(draft.role) && !draft.enterpriseId.trim() ? ['企业岗位须指明所属企业'] : undefined,
})
