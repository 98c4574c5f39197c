import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/emergencies', component: () => import('./EmergencyList.vue'), meta: { permission: 'readDuty' } },
  { path: '/emergencies/:id', component: () => import('./EmergencyFile.vue'), meta: { title: '突发环境事件', permission: 'readDuty' } },
] satisfies FeatureRoutes
