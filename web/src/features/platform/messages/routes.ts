import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/messages/channels', component: () => import('./ChannelPage.vue'),
    meta: { permission: 'manageSettings' } },
  { path: '/messages/records', component: () => import('./RecordList.vue'),
    meta: { title: '发送记录', permission: 'manageSettings' } },
  { path: '/messages/mine', component: () => import('./MySubscriptions.vue'),
    meta: { permission: 'signedIn' } },
] satisfies FeatureRoutes
