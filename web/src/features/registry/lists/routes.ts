import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/listings', component: () => import('./ListingList.vue'), meta: { permission: 'readSources' } },
  { path: '/listings/import', component: () => import('../imports/ImportPage.vue'), props: { opens: 'listings' },
    meta: { title: '导入', permission: 'dispatchTasks' } },
  { path: '/listings/:id', component: () => import('./ListingFile.vue'), meta: { title: '名单条目', permission: 'readSources' } },
] satisfies FeatureRoutes
