import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/cases', component: () => import('./CaseList.vue'), meta: { permission: 'readCases' } },
  { path: '/case-labels', component: () => import('./CaseLabelList.vue'), meta: { title: '案件标签', permission: 'readCases' } },
  { path: '/clocks', component: () => import('./ClockList.vue'), meta: { title: '办案期限', permission: 'readCases' } },
  { path: '/cases/new', component: () => import('./ProposeFiling.vue'), meta: { title: '提请立案', permission: 'investigateCases' } },
  { path: '/cases/:id', component: () => import('./CaseFile.vue'), meta: { title: '案件', permission: 'readCases' } },
  { path: '/papers/:id', component: () => import('./PaperPage.vue'), meta: { title: '文书', permission: 'readCases' } },
  { path: '/clues/:clue/case', component: () => import('./ProposeFiling.vue'), meta: { title: '提请立案', permission: 'investigateCases' } },
  { path: '/my-cases', component: () => import('./MyCases.vue'), meta: { title: '我的案件', permission: 'stateDefence' } },
  { path: '/my-cases/:id', component: () => import('./MyCase.vue'), meta: { title: '案件', permission: 'stateDefence' } },
  { path: '/my-cases/:case/papers/:id', component: () => import('./PaperPage.vue'), meta: { title: '文书', permission: 'stateDefence' } },
] satisfies FeatureRoutes
