import type { FeatureRoutes } from '@/frame/routes'

const steps = (path: string, permission: string, empty: string, parts: Record<string, string>) => ({
  path, component: () => import('./StepList.vue'), meta: { permission },
  props: { empty, parts: Object.entries(parts).map(([step, heading]) => ({ step, title: heading })) },
})

export default [
  { path: '/', component: () => import('./FirstPage.vue') },
  { path: '/inbox', redirect: to => ({ path: '/', query: { box: 'todo', ...to.query } }), meta: { title: '我的待办' } },
  steps('/rechecks', 'readCases', '责令改正以后等待复查的、整改以后等待验收的，都列在这里。', {
    复查: '等待复查', 销号: '已报整改，等待验收', 回头看: '回头看',
  }),
  { path: '/service', component: () => import('./ServicePage.vue'), meta: { permission: 'readCases' } },
  steps('/legal-reviews', 'legalReview', '提请法制审核的案件列在这里。', { 法制审核: '等待提请或者审核' }),
] satisfies FeatureRoutes
