import type { FeatureRoutes } from '@/frame/routes'

const permission = 'readReports'
export default [
  { path: '/boards/:id?', redirect: ({ params, query }) => ({ path: '/analysis', query: { ...query, board: params.id || undefined } }), meta: { title: '看板' } },
  { path: '/board-issues', component: () => import('./IssueList.vue'), meta: { title: '定时报告', permission } },
  { path: '/board-issues/:id', component: () => import('./IssuePage.vue'), meta: { title: '定时报告', permission } },
] satisfies FeatureRoutes
