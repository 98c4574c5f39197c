import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/accounts', component: () => import('./AccountList.vue'),
    meta: { permission: 'managePeople' } },
  { path: '/access-review', component: () => import('./AccessReview.vue'),
    meta: { title: '权限清理', permission: 'managePeople' } },
  { path: '/enterprise-accounts', component: () => import('./EnterpriseAccounts.vue'),
    meta: { title: '企业账号', permission: 'managePeople' } },
  { path: '/sign-in-policy', component: () => import('./SignInPolicy.vue'),
    meta: { title: '登录策略', permission: 'managePeople' } },
  { path: '/identity-service', component: () => import('./IdentityService.vue'),
    meta: { title: '统一身份认证', permission: 'managePeople' } },
  { path: '/roles', component: () => import('./RoleMatrix.vue'),
    meta: { title: '角色权限', permission: 'readSettings' } },
  { path: '/data-keys', component: () => import('./DataKeys.vue'),
    meta: { title: '数据加密', permission: 'managePeople' } },
  { path: '/small-office', component: () => import('./SmallOffice.vue'),
    meta: { permission: 'decideCases' } },
  { path: '/small-office/acts', component: () => import('./AdministratorActs.vue'),
    meta: { title: '管理员的操作', permission: 'decideCases' } },
] satisfies FeatureRoutes
