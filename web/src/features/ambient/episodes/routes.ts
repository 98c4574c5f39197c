import type { FeatureRoutes } from '@/frame/routes'

const section = { permission: 'readReports' } as const

export default [
  { path: '/episodes', component: () => import('./EpisodeList.vue'), meta: { ...section } },
  { path: '/episodes/:id', component: () => import('./EpisodeFile.vue'), meta: { title: '重污染天气应急', permission: 'readReports' } },
  { path: '/emission-cuts', component: () => import('./CutList.vue'), meta: { title: '应急减排清单', ...section } },
  { path: '/emission-cuts/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'emission-cuts' },
    meta: { title: '导入应急减排清单', permission: 'writeReports' } },
] satisfies FeatureRoutes
