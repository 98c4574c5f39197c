import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/sightings', component: () => import('./SightingList.vue'), meta: { title: '现场发现', permission: 'readClues' } },
  { path: '/sightings/:id', component: () => import('./SightingFile.vue'), meta: { title: '现场发现', permission: 'readClues' } },
] satisfies FeatureRoutes
