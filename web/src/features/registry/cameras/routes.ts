import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/cameras', component: () => import('./CameraList.vue'), meta: { permission: 'readDuty' } },
  { path: '/cameras/clips', component: () => import('./ClipList.vue'), meta: { title: '留存录像', permission: 'readDuty' } },
  { path: '/cameras/import', component: () => import('../imports/ImportPage.vue'), props: { opens: 'entry-camera' },
    meta: { title: '导入摄像机', permission: 'editSources' } },
] satisfies FeatureRoutes
