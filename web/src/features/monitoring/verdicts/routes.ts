import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/verdicts', component: () => import('./VerdictList.vue'), meta: { title: '超标判定', permission: 'readVerdicts' } },
  { path: '/verdicts/:id', component: () => import('./VerdictFile.vue'), meta: { title: '判定依据', permission: 'readVerdicts' } },
  { path: '/outlets/:id/verdicts', component: () => import('./OutletVerdicts.vue'), meta: { title: '逐时判定', permission: 'readVerdicts' } },
  { path: '/rules', component: () => import('./RuleList.vue'),
    meta: { permission: 'readSettings' } },
  { path: '/rules/needed', component: () => import('./NeededRules.vue'), meta: { title: '办案前要确认的规则', permission: 'readSettings' } },
  { path: '/rules/:digest', component: () => import('./RuleFile.vue'), meta: { title: '规则', permission: 'signedIn' } },
] satisfies FeatureRoutes
