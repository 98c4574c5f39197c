import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/local-rules', component: () => import('./LocalRules.vue'),
    meta: { title: '本地规则', permission: 'readDrafts' } },
  { path: '/rules/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { only: '本地法规和标准' },
    meta: { title: '导入本地规则', permission: 'readDrafts' } },
  { path: '/rule-drafts', component: () => import('./DraftList.vue'),
    meta: { title: '规则草案', permission: 'readDrafts' } },
  { path: '/rule-drafts/new', component: () => import('./NewDraft.vue'), meta: { title: '起草规则', permission: 'confirmRules' } },
  { path: '/rule-drafts/:id', component: () => import('./DraftFile.vue'), meta: { title: '规则草案', permission: 'readDrafts' } },
] satisfies FeatureRoutes
