import type { FeatureRoutes } from '@/frame/routes'

const place = { permission: 'readReports' } as const

export default [
  { path: '/quality-ranks', component: () => import('./RankPage.vue'), meta: { ...place,  } },
  { path: '/quality-targets', component: () => import('./TargetPage.vue'), meta: { ...place, title: '目标跟踪' } },
  { path: '/quality-bulletins', component: () => import('./BulletinList.vue'), meta: { ...place, title: '环境质量通报' } },
  { path: '/quality-bulletins/:id', component: () => import('./BulletinFile.vue'), meta: { title: '环境质量通报', permission: 'readReports' } },
  { path: '/dust-periods', component: () => import('./DustList.vue'), meta: { ...place, title: '沙尘天气' } },
  { path: '/dust-periods/:id', component: () => import('./DustFile.vue'), meta: { ...place, title: '沙尘天气' } },
] satisfies FeatureRoutes
