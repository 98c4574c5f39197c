import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/links', component: () => import('./LinkList.vue'), meta: { permission: 'readReadings' } },
  { path: '/links/silences', component: () => import('./SilenceList.vue'), meta: { title: '断线记录', permission: 'readReadings' } },
  { path: '/outages', component: () => import('./OutageList.vue'), meta: { title: '平台中断', permission: 'readReadings' } },
  { path: '/outages/:id', component: () => import('./OutageFile.vue'), meta: { title: '平台中断', permission: 'readReadings' } },
  { path: '/links/:id', component: () => import('./LinkFile.vue'), meta: { title: '数采仪', permission: 'readReadings' } },
  {
    path: '/quarantine', component: () => import('./QuarantineList.vue'),
    meta: { title: '隔离区', permission: 'manageMonitors' },
  },
  {
    path: '/conversations', component: () => import('./ConversationList.vue'),
    meta: { title: '指令记录', permission: 'readReadings' },
  },
  { path: '/logger-keys', component: () => import('./KeyList.vue'), meta: { title: '加密密钥', permission: 'readReadings' } },
  { path: '/logger-enrolments', component: () => import('./EnrolmentList.vue'), meta: { title: '入网申请', permission: 'manageMonitors' } },
  { path: '/logger-enrolments/:id', component: () => import('./EnrolmentFile.vue'), meta: { title: '入网申请', permission: 'manageMonitors' } },
] satisfies FeatureRoutes
