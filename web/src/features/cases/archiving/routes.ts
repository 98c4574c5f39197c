import type { FeatureRoutes } from '@/frame/routes'

const section = { permission: 'readCases' } as const

export default [
  { path: '/case-volumes', component: () => import('./VolumeList.vue'), meta: { ...section,  } },
  { path: '/case-volumes/:id', component: () => import('./VolumeFile.vue'), meta: { ...section, title: '档案' } },
  { path: '/archive-transfers', component: () => import('./TransferList.vue'), meta: { ...section, title: '档案移交' } },
  { path: '/archive-transfers/:id', component: () => import('./TransferFile.vue'), meta: { ...section, title: '档案移交' } },
] satisfies FeatureRoutes
