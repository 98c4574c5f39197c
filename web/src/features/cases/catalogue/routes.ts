import type { FeatureRoutes } from '@/frame/routes'

const page = { permission: 'readCases' } as const

export default [
  { path: '/causes', component: () => import('./CauseList.vue'), meta: { title: '案由库', ...page } },
  { path: '/causes/from-case/:id', component: () => import('./CauseFromCase.vue'), meta: { title: '自填依据入库', ...page, permission: 'confirmRules' } },
  { path: '/causes/:code', component: () => import('./CausePage.vue'), meta: { title: '案由', ...page } },
] satisfies FeatureRoutes
