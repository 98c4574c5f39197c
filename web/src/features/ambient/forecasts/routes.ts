import type { FeatureRoutes } from '@/frame/routes'

const section = { permission: 'readReports' } as const

export default [
  { path: '/forecast-board', component: () => import('./ForecastBoard.vue'), meta: { ...section } },
  { path: '/official-forecasts', component: () => import('./OfficialList.vue'), meta: { title: '正式预报', ...section } },
  { path: '/official-forecasts/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'official-forecasts' },
    meta: { title: '导入正式预报', ...section, permission: 'writeReports' } },
  { path: '/official-forecasts/:id', component: () => import('./OfficialFile.vue'), meta: { title: '正式预报', ...section } },
  { path: '/forecast-comparison', component: () => import('./ForecastComparison.vue'), meta: { title: '预报检验', ...section } },
  { path: '/forecast-warnings', component: () => import('./WarningList.vue'), meta: { title: '预报提醒', ...section } },
  { path: '/forecast-warnings/:id', component: () => import('./WarningFile.vue'), meta: { title: '预报提醒', permission: 'readReports' } },
  { path: '/forecasts', component: () => import('./ForecastList.vue'), meta: { title: '历史模型预报', ...section } },
  { path: '/forecasts/:id', component: () => import('./ForecastFile.vue'), meta: { title: '预报', permission: 'readReports' } },
] satisfies FeatureRoutes
