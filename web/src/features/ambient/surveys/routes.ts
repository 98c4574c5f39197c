import type { FeatureRoutes } from '@/frame/routes'

const section = { permission: 'readReports' } as const

export default [
  { path: '/surveys', component: () => import('./SurveyList.vue'), meta: { title: '走航', ...section } },
  { path: '/surveys/:id', component: () => import('./SurveyFile.vue'), meta: { title: '走航', permission: 'readReports' } },
  { path: '/offsite-findings', component: () => import('./OffsiteList.vue'), meta: { title: '非现场发现', ...section } },
  { path: '/offsite-findings/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'offsite-findings' },
    meta: { title: '导入', permission: 'triageClues' } },
  { path: '/offsite-findings/:id', component: () => import('./OffsiteFile.vue'), meta: { title: '非现场发现', permission: 'readReports' } },
] satisfies FeatureRoutes
