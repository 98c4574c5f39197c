import type { RouteRecordRaw } from 'vue-router'

export default [
  { path: '/barred', component: () => import('./PublicBarred.vue'), meta: { title: '禁入机构', site: 'more', order: 25 } },
] as RouteRecordRaw[]
