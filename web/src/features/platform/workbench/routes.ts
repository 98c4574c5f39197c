import type { FeatureRoutes } from '@/frame/routes'

const steps = (path: string, permission: string, empty: string, parts: Record<string, string>) => ({
  path, component: () => import('./StepList.vue'), meta: { permission },
  props: { empty, parts: Object.entries(parts).map(([step, heading]) => ({ step, title: heading })) },
})

export default [
  { path: '/', component: () => import('./FirstPage.vue') },
  { path: '/inbox', redirect: to => ({ path: '/', query: { box: 'todo', ...to.query } }), meta: { title: '我的待办' } },
  steps('/rechecks', 'readCases', '在此列出责令改正后待复查、整改后待验收的事项。', {
    复查: '等待复查', 销号: '已报整改，等待验收', 回头看: '回头看',
  }),
  { path: '/service', component: () => import('./ServicePage.vue'), meta: { permission: 'readCases' } },
  steps('/legal-reviews', 'legalReview', '提请法制审核的案件在此列出。', { 法制审核: '等待提请或审核' }),
] satisfies FeatureRoutes
