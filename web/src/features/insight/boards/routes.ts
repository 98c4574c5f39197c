import type { FeatureRoutes } from '@/frame/routes'

const permission = 'readReports'
export default [
  { path: '/boards', component: () => import('./BoardList.vue'), meta: { permission } },
  { path: '/boards/:id', component: () => import('./BoardPage.vue'), meta: { title: '看板', permission } },
  { path: '/board-issues', component: () => import('./IssueList.vue'), meta: { title: '定时报告', permission } },
  { path: '/board-issues/:id', component: () => import('./IssuePage.vue'), meta: { title: '定时报告', permission } },
] satisfies FeatureRoutes
