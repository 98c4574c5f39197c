import type { FeatureRoutes } from '@/frame/routes'
import { generatedRoutes } from '@/ui/generated/generatedRoutes'

export default [
  { path: '/morning', component: () => import('./MorningList.vue'), meta: { permission: 'readClues' } },
  ...generatedRoutes('/api/data-questions', { title: '数据问询', permission: 'readOrders' }, {
    empty: { title: '暂无数据问询', detail: '监控中心就数据异常向企业提问时，问题和答复都留在这里。' },
    looks: { answer: { primary: true } },
  }),
] satisfies FeatureRoutes
