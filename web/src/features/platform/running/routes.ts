import type { FeatureRoutes } from '@/frame/routes'

const section = { menu: '系统', section: '运行状况', duty: 'manageSettings' } as const

export default [
  { path: '/system-health', component: () => import('./HealthPage.vue'), meta: { ...section, title: '系统健康', order: 1 } },
  { path: '/jobs', component: () => import('./JobList.vue'), meta: { ...section, title: '定时任务', order: 2 } },
  { path: '/backups', component: () => import('./BackupPage.vue'), meta: { ...section, title: '备份', order: 4 } },
] satisfies FeatureRoutes
