import type { FeatureRoutes } from '@/frame/routes'

const duty = 'readReports'
export default [
  { path: '/canvasses', component: () => import('./CanvassList.vue'), meta: { title: '调度表', duty } },
  { path: '/canvasses/:id', component: () => import('./CanvassFile.vue'), meta: { title: '调度表', duty } },
  { path: '/canvass-replies/:id', component: () => import('./ReplyFile.vue'), meta: { title: '调度表填报', duty } },
] satisfies FeatureRoutes
