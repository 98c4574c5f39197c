import type { FeatureRoutes } from '@/frame/routes'

export default [
  {
    path: '/duty', component: () => import('./DutyBoard.vue'),
    meta: { permission: 'readDuty' },
  },
  { path: '/duty/alarms', component: () => import('./AlarmList.vue'), meta: { title: '报警记录', permission: 'readDuty' } },
  {
    path: '/duty/roster', component: () => import('./RosterList.vue'),
    meta: { title: '值班表', permission: 'readDuty' },
  },
  {
    path: '/duty/handovers', component: () => import('./HandoverList.vue'),
    meta: { title: '交接班', permission: 'readDuty' },
  },
] satisfies FeatureRoutes
