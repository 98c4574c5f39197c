import type { FeatureRoutes } from '@/frame/routes'

const section = { permission: 'readPeople' } as const

export default [
  { path: '/equipment', component: () => import('./DeviceList.vue'), meta: { ...section,  } },
  { path: '/equipment/lending', component: () => import('./LendingDesk.vue'), meta: { ...section, title: '扫码借还', permission: 'keepEquipment' } },
  { path: '/equipment-gaps', component: () => import('./GapSums.vue'), meta: { ...section, title: '达标测算' } },
  { path: '/equipment-gaps/lines', component: () => import('./GapList.vue'), meta: { ...section, title: '配备对照表' } },
  { path: '/equipment/labels', component: () => import('./DeviceLabels.vue'), meta: { title: '装备标签', permission: 'keepEquipment' } },
  { path: '/equipment/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'equipment' },
    meta: { title: '导入装备', permission: 'keepEquipment' } },
  { path: '/equipment/:id', component: () => import('./DeviceFile.vue'), meta: { title: '装备', permission: 'readPeople' } },
] satisfies FeatureRoutes
