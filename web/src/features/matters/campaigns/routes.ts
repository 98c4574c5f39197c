import type { FeatureRoutes } from '@/frame/routes'
import { generatedRoutes } from '@/ui/generated/generatedRoutes'

export default [
  { path: '/campaigns', component: () => import('./CampaignList.vue'), meta: { permission: 'readCases' } },
  { path: '/campaigns/:id', component: () => import('./CampaignFile.vue'), meta: { title: '行动', permission: 'readCases' } },
  { path: '/guest-points', component: () => import('./GuestPoints.vue'), meta: { permission: 'joinCampaigns' } },
  ...generatedRoutes('/api/exam-sites', { title: '考点和值守', permission: 'readCases' }, {
    empty: { title: '暂无考点', detail: '请新建“绿色护考”行动，再在行动页面添加考点。' },
    looks: { staff: { primary: true }, drop: { danger: true } }, opensAt: 'all',
  }),
] satisfies FeatureRoutes
