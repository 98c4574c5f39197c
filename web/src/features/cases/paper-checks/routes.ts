import type { FeatureRoutes } from '@/frame/routes'

const meta = { title: '文书核查', permission: 'checkPapers' } as const

export default [
  { path: '/paper-checks', component: () => import('./PaperCheckList.vue'), meta },
  { path: '/paper-checks/:id', component: () => import('./PaperCheckFile.vue'), meta },
] satisfies FeatureRoutes
