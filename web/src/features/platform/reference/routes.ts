import type { FeatureRoutes } from '@/frame/routes'

const section = { permission: 'readSettings' } as const

export default [
  { path: '/time-limits', component: () => import('./TimeLimitList.vue'), meta: { ...section,  } },
  { path: '/dictionaries', component: () => import('./DictionaryList.vue'), meta: { ...section, title: '数据字典' } },
] satisfies FeatureRoutes
