import type { FeatureRoutes } from '@/frame/routes'

const entry = (title: string) => ({ title, permission: 'readPeople' } as const)

export default [
  { path: '/scenes', component: () => import('./SceneShelf.vue'), meta: entry('模拟实训') },
  { path: '/scenes/:id', component: () => import('./SceneFile.vue'), meta: { title: '模拟场景', permission: 'runTraining' } },
  { path: '/training-bases', component: () => import('./BaseBoard.vue'), meta: entry('实训基地') },
  { path: '/training-bases/:id', component: () => import('./BaseFile.vue'), meta: { title: '实训基地', permission: 'readPeople' } },
  { path: '/base-bookings', component: () => import('./BookingList.vue'), meta: { title: '基地预约', permission: 'readPeople' } },
  { path: '/base-bookings/:id', component: () => import('./BookingFile.vue'), meta: { title: '基地预约', permission: 'readPeople' } },
  { path: '/scene-runs', component: () => import('./RunList.vue'), meta: entry('实训成绩') },
  { path: '/scene-runs/:id', component: () => import('./RunPage.vue'), meta: { title: '模拟实训', permission: 'readPeople' } },
] satisfies FeatureRoutes
