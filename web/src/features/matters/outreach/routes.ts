import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/outreach', component: () => import('./OutreachList.vue'), meta: { permission: 'readClues' } },
  { path: '/outreach-materials', component: () => import('./MaterialList.vue'), meta: { title: '普法材料', permission: 'readClues' } },
  { path: '/outreach-materials/:id', component: () => import('./MaterialFile.vue'), meta: { title: '普法材料', permission: 'readClues' } },
] satisfies FeatureRoutes
