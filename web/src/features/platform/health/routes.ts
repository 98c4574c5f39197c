import type { FeatureRoutes } from '@/frame/routes'

const section = { permission: 'manageSettings' } as const

export default [
  { path: '/system-health', component: () => import('./HealthPage.vue'), meta: { ...section,  } },
  { path: '/system-alarms', component: () => import('./AlarmList.vue'), meta: { ...section, title: '系统告警' } },
  { path: '/system-alarms/:id', component: () => import('./AlarmFile.vue'), meta: { title: '系统告警', permission: 'manageSettings' } },
  { path: '/damaged-blocks', component: () => import('./DamageList.vue'), meta: { ...section, title: '数据损坏' } },
  { path: '/damaged-blocks/:id', component: () => import('./DamageFile.vue'), meta: { ...section, title: '数据损坏' } },
  { path: '/jobs', component: () => import('./JobList.vue'), meta: { ...section, title: '定时任务' } },
  { path: '/backups', component: () => import('./BackupPage.vue'), meta: { ...section, title: '备份' } },
] satisfies FeatureRoutes
