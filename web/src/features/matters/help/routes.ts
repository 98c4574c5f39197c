import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/help-requests', component: () => import('./HelpList.vue'), meta: { permission: 'readOrders' } },
  { path: '/help-requests/:id', component: () => import('./HelpFile.vue'), meta: { title: '咨询帮扶', permission: 'readOrders' } },
  { path: '/lessons', component: () => import('./LessonList.vue'), meta: { title: '企业培训', permission: 'readOrders' } },
  { path: '/lessons/:id', component: () => import('./LessonFile.vue'), meta: { title: '企业培训', permission: 'readOrders' } },
  { path: '/self-audits', component: () => import('./AuditList.vue'), meta: { title: '企业自查', permission: 'readOrders' } },
  { path: '/self-audits/new', component: () => import('./AuditForm.vue'), meta: { title: '填写自查表', permission: 'answerOrders' } },
  { path: '/self-audits/:id', component: () => import('./AuditFile.vue'), meta: { title: '企业自查', permission: 'readOrders' } },
] satisfies FeatureRoutes
