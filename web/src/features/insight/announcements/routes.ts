import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/announcements', component: () => import('./AnnouncementList.vue'), meta: { title: '公告', permission: 'readPublicity' } },
  { path: '/announcements/:id', component: () => import('./AnnouncementFile.vue'), meta: { title: '公告', permission: 'readCases' } },
] satisfies FeatureRoutes
