import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/experts', component: () => import('./ExpertList.vue'), meta: { permission: 'readPeople' } },
  { path: '/experts/:id', component: () => import('./ExpertFile.vue'), meta: { title: '专家', permission: 'readPeople' } },
  { path: '/expert-invitations', component: () => import('./InvitationList.vue'), meta: { title: '专家咨询', permission: 'readCases' } },
  { path: '/expert-invitations/:id', component: () => import('./InvitationFile.vue'), meta: { title: '专家咨询', permission: 'readCases' } },
] satisfies FeatureRoutes
