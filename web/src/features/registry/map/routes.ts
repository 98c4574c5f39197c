import { useDivisions } from '@/frame/divisions'
import type { FeatureRoutes } from '@/frame/routes'
import { askAhead, filterOf } from './sources'
import { readView } from './view'

export default [
  {
    path: '/map',
    component: () => import('./MapPage.vue'),
    beforeEnter: to => askAhead(filterOf(readView({ ...to.query, division: to.query.division || useDivisions().chosen }))),
    meta: { permission: 'readSources' },
  },
] satisfies FeatureRoutes
