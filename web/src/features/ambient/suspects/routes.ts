import type { FeatureRoutes } from '@/frame/routes'

const meta = { title: '站点可疑数据', permission: 'readReports' } as const

export default [
  { path: '/site-suspects', component: () => import('./SuspectList.vue'), meta },
  { path: '/site-suspects/:id', component: () => import('./SuspectFile.vue'), meta },
] satisfies FeatureRoutes
