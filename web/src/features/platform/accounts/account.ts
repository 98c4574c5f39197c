import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { confirmAction } from '@/ui/feedback'

export type AccountPost = Schemas['AccountEndpointsPostView']
export type Account = Schemas['AccountEndpointsAccountView']
export type Role = Schemas['Role']
export type Firm = Schemas['InviteEnterprisesRow']

export interface PostDraft { title: string, role: Role | '', organisation: string, division: string, firm?: Firm, days: [string, string] | null }

const administrators: Role[] = ['systemAdministrator', 'securityAdministrator', 'auditAdministrator']

/** Posts that a bureau gives to its registered people. */
export const staffRoles: Role[] = [
  'bureauLeader', 'enforcementLead', 'enforcementOfficer', 'caseReviewer', 'legalReviewer', 'monitoringEngineer', 'supervisionOfficer', 'officeClerk',
  'gridWorker', 'superiorReader', ...administrators,
]

/** Roles that can be held by an account without a registered person. */
export const outsideRoles: Role[] = [
  'enterprise', 'enterpriseClerk', 'police', 'prosecutor', 'thirdParty', 'guestOfficer', 'superiorReader', ...administrators,
]

/** Posts of these roles belong to one enterprise. */
export const isOfEnterprise = (role: Role | '') => role === 'enterprise' || role === 'enterpriseClerk'

export const emptyPost = (): PostDraft => ({ title: '', role: '', organisation: '', division: '', firm: undefined, days: null })

/** Builds the request for a post. The division's name is stored beside its code. An enterprise's post uses that enterprise's name and division. */
export function postRequest(draft: PostDraft, divisionName: string) {
  const firm = isOfEnterprise(draft.role) ? draft.firm : undefined
  return {
    title: draft.title.trim(), role: draft.role as Role, organisationId: null, organisation: firm?.name ?? draft.organisation.trim(),
    division: firm?.division ?? draft.division, divisionName: firm?.divisionName ?? divisionName, enterpriseId: firm?.id ?? null,
    since: draft.days?.[0] ?? null, until: draft.days?.[1] ?? null,
  }
}

export const postFaults = (draft: PostDraft, prefix = '') => ({
  [`${prefix}title`]: draft.title.trim() ? undefined : ['请填写岗位名称'],
  [`${prefix}role`]: draft.role ? undefined : ['请选择角色'],
  [`${prefix}organisation`]: isOfEnterprise(draft.role) || draft.organisation.trim() ? undefined : ['请填写所在单位'],
  [`${prefix}division`]: isOfEnterprise(draft.role) || draft.division ? undefined : ['请选择管辖范围'],
  [`${prefix}enterpriseId`]: isOfEnterprise(draft.role) && !draft.firm ? ['请选择所属企业'] : undefined,
})

export const findPeople = async (q: string) => (await get('/api/people', { q, size: 50 })).items
export const personLabel = (one: Schemas['ListPeopleRow']) => `${one.name}（${one.organisation}${one.jobTitle ? ` ${one.jobTitle}` : ''}）`

/** Issues new initial passwords for accounts whose slips were lost; returns undefined if the user cancels. */
export const reissue = async (accountIds: string[]) =>
  await confirmAction(`为 ${accountIds.length} 个账号生成新的初始密码，原密码条作废。`, '重发')
    ? call('POST', '/api/accounts/first-passwords', { accountIds, forgotten: false })
    : undefined
