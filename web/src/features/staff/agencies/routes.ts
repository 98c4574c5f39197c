import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/staff-files', component: () => import('./StaffList.vue'), meta: { title: '在编在岗', permission: 'readPeople' } },
  { path: '/staff-files/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'staff-files' },
    meta: { title: '导入人员档案', permission: 'keepStaffFiles' } },
  { path: '/establishments', component: () => import('./AgencyTree.vue'), meta: { title: '编制和力量', permission: 'readPeople' } },
] satisfies FeatureRoutes
