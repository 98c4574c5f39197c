import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/disclosures', component: () => import('./DisclosureList.vue'), meta: { title: '信息披露', permission: 'readSources' } },
] satisfies FeatureRoutes
