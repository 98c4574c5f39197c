import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/model-units', component: () => import('./ModelUnitList.vue'),
    meta: { title: '示范单位', permission: 'readCases' } },
  { path: '/model-units/apply', component: () => import('./ApplyPage.vue'), meta: { title: '申报示范单位', permission: 'keepStaffFiles' } },
  { path: '/model-units/:id', component: () => import('./ModelUnitFile.vue'), meta: { title: '示范单位', permission: 'readPeople' } },
] satisfies FeatureRoutes
