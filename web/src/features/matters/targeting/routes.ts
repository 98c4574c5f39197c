import type { FeatureRoutes } from '@/frame/routes'

const section = { permission: 'readReports' } as const

export default [
  { path: '/target-ranks', component: () => import('./RankList.vue'), meta: { ...section } },
  { path: '/target-lists', component: () => import('./TargetLists.vue'), meta: { title: '检查名单', ...section } },
  { path: '/target-lists/:id', component: () => import('./TargetListFile.vue'), meta: { title: '检查名单', permission: 'readReports' } },
] satisfies FeatureRoutes
