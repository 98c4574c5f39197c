import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/audit', component: () => import('./AuditList.vue'),
    meta: { permission: 'readAudit' } },
] satisfies FeatureRoutes
