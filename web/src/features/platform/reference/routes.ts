import type { FeatureRoutes } from '@/frame/routes'

const section = { menu: '系统', section: '时限和字典', duty: 'readSettings' } as const

export default [
  { path: '/time-limits', component: () => import('./TimeLimitList.vue'), meta: { ...section, title: '时限一览', order: 48 } },
  { path: '/dictionaries', component: () => import('./DictionaryList.vue'), meta: { ...section, title: '数据字典', order: 52 } },
] satisfies FeatureRoutes
