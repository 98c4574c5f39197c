import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/spot-penalties', component: () => import('./SpotList.vue'), meta: { title: '当场处罚', permission: 'readCases' } },
  { path: '/spot-penalties/:id', component: () => import('./SpotFile.vue'), meta: { title: '当场处罚', permission: 'readCases' } },
  { path: '/clues/:clue/spot-penalty', component: () => import('./DecideOnSpot.vue'), meta: { title: '当场处罚', permission: 'investigateCases' } },
] satisfies FeatureRoutes
