import type { FeatureRoutes } from '@/frame/routes'

export default [
  {
    path: '/packets', component: () => import('./PacketInspector.vue'),
    meta: { title: '报文检查', permission: 'readReadings' },
  },
] satisfies FeatureRoutes
