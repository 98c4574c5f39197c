import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/opening', component: () => import('./OpeningGuide.vue'), meta: { permission: 'readSettings' } },
  { path: '/opening/agency', component: () => import('./AgencyPage.vue'), meta: { title: '机关信息和文号', permission: 'readPeople' } },
  { path: '/rehearsals', component: () => import('./RehearsalList.vue'), meta: { title: '演练', permission: 'readSettings' } },
  { path: '/rehearsals/:id', component: () => import('./RehearsalFile.vue'), meta: { title: '演练', permission: 'readSettings' } },
] satisfies FeatureRoutes
