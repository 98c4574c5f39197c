import type { FeatureRoutes } from '@/frame/routes'

const permission = 'readReports'
const section = { permission } as const

export default [
  { path: '/monitoring-plans', component: () => import('./MonitoringPlanList.vue'), meta: { ...section, title: '监测方案' } },
  { path: '/monitoring-plans/:id', component: () => import('./MonitoringPlanFile.vue'), meta: { title: '监测方案', permission } },
  { path: '/blind-rounds', component: () => import('./RoundList.vue'), meta: { ...section, title: '盲样考核' } },
  { path: '/blind-rounds/:id', component: () => import('./RoundFile.vue'), meta: { title: '盲样考核', permission } },
  { path: '/station-audits', component: () => import('./StationAuditList.vue'), meta: { ...section, title: '质量核查' } },
  { path: '/station-audits/:id', component: () => import('./StationAuditFile.vue'), meta: { title: '质量核查', permission } },
  { path: '/monitoring-appraisals', component: () => import('./AppraisalBoard.vue'), meta: { ...section, title: '监测绩效评估' } },
  { path: '/monitoring-appraisals/:id', component: () => import('./AppraisalFile.vue'), meta: { title: '监测绩效评估', permission } },
] satisfies FeatureRoutes
