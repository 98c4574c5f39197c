import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/people', component: () => import('./PeopleList.vue'), meta: { title: '人员名录', permission: 'readPeople' } },
  { path: '/organisations', component: () => import('./OrganisationList.vue'),
    meta: { permission: 'readPeople' } },
  { path: '/people/:id', component: () => import('./PersonFile.vue'), meta: { title: '人员档案', permission: 'readPeople' } },
] satisfies FeatureRoutes
