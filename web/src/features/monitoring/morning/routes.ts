import type { FeatureRoutes } from '@/frame/routes'
import { generatedRoutes } from '@/ui/generated/generatedRoutes'

export default [
  { path: '/morning', component: () => import('./MorningList.vue'), meta: { permission: 'readClues' } },
  ...generatedRoutes('/api/data-questions', { title: '数据核实', permission: 'readOrders' }, {
    empty: { title: '暂无数据核实事项', detail: '监控中心就数据异常向企业提问时，问题和答复均在此留存。' },
    looks: { answer: { primary: true } },
  }),
] satisfies FeatureRoutes
