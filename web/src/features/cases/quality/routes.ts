import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/case-quality', component: () => import('./QualityPage.vue'), meta: { permission: 'readCases' } },
  { path: '/case-tallies', component: () => import('./TallyList.vue'), meta: { title: '案件质量明细', permission: 'readCases' } },
  { path: '/undone-decisions', component: () => import('./UndoneList.vue'), meta: { title: '被纠正的决定', permission: 'readCases' } },
  { path: '/review-rounds', component: () => import('./RoundList.vue'), meta: { title: '评查批次', permission: 'readCases' } },
  { path: '/review-rounds/:id', component: () => import('./RoundFile.vue'), meta: { title: '评查批次', permission: 'readCases' } },
  { path: '/file-reviews', component: () => import('./ReviewList.vue'), meta: { title: '案卷评查', permission: 'readCases' } },
  { path: '/file-reviews/:id', component: () => import('./ReviewFile.vue'), meta: { title: '案卷评查', permission: 'readCases' } },
] satisfies FeatureRoutes
