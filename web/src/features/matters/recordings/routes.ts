import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/recordings', component: () => import('./RecordingList.vue'), meta: { title: '音像记录', permission: 'readClues' } },
] satisfies FeatureRoutes
