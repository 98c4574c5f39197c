import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/samples', component: () => import('./SampleList.vue'), meta: { permission: 'readClues' } },
  { path: '/samples/labels', component: () => import('./LabelSheets.vue'), meta: { title: '打印标签', permission: 'readClues' } },
  { path: '/samples/:id', component: () => import('./SampleFile.vue'), meta: { title: '样品', permission: 'readClues' } },
] satisfies FeatureRoutes
