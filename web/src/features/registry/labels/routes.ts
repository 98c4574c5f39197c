import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/labels', component: () => import('./LabelList.vue'), meta: { permission: 'readClues' } },
] satisfies FeatureRoutes
