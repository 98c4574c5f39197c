import type { FeatureRoutes } from '@/frame/routes'

const permission = 'readReports'
export default [
  { path: '/canvasses', component: () => import('./CanvassList.vue'), meta: { title: '调度表', permission } },
  { path: '/canvasses/:id', component: () => import('./CanvassFile.vue'), meta: { title: '调度表', permission } },
  { path: '/canvass-replies/:id', component: () => import('./ReplyFile.vue'), meta: { title: '调度表填报', permission } },
] satisfies FeatureRoutes
