import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/tasks', component: () => import('./TaskList.vue'), meta: { permission: 'readOwnReports' } },
  { path: '/tasks/week', component: () => import('./TaskWeek.vue'), meta: { permission: 'readCases' } },
  { path: '/tasks/matters', component: () => import('./MatterCatalogue.vue'), meta: { title: '事项目录', permission: 'readClues' } },
  { path: '/tasks/:id', component: () => import('./TaskFile.vue'), meta: { title: '任务', permission: 'readOwnReports' } },
  { path: '/visits', component: () => import('./VisitList.vue'), meta: { title: '涉企检查频次', permission: 'readClues' } },
  { path: '/recusals', component: () => import('./Recusals.vue'), meta: { permission: 'handleTasks' } },
] satisfies FeatureRoutes
