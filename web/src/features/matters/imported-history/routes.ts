import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/past', component: () => import('./PastList.vue'), meta: { title: '历史数据', permission: 'publish' } },
  { path: '/past/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { only: '历史数据' },
    meta: { title: '导入历史数据', permission: 'publish' } },
] satisfies FeatureRoutes
