import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/third-parties', component: () => import('./ThirdPartyList.vue'), meta: { permission: 'readPeople' } },
  { path: '/third-parties/:id', component: () => import('./ThirdPartyFile.vue'), meta: { title: '第三方机构', permission: 'readPeople' } },
] satisfies FeatureRoutes
