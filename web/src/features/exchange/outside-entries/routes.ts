import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/entering', component: () => import('./EntryDesk.vue'), meta: { permission: 'readCases' } },
  { path: '/outside-entries', component: () => import('./EntryList.vue'), meta: { title: '全部录入事项', permission: 'readCases' } },
  { path: '/outside-entries/:id', component: () => import('./EntryFile.vue'), meta: { title: '录入事项', permission: 'readCases' } },
  { path: '/outside-systems', component: () => import('./SystemList.vue'), meta: { title: '外部系统名录', permission: 'readReports' } },
] satisfies FeatureRoutes
