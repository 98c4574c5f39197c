import type { FeatureRoutes } from '@/frame/routes'
import { generatedRoutes } from '@/ui/generated/generatedRoutes'

const changes = { title: '判定变更', permission: 'checkOrders' } as const

export default [
  ...generatedRoutes('/api/device-flags', { title: '设备自定标记', permission: 'readReadings' }, {
    name: row => `${row.enterpriseName} 标记“${row.flag}”`,
    begins: { word: '添加标记', permission: 'manageMonitors', next: '添加后请打开并登记含义。' },
    empty: { title: '暂无标准以外的数据标记', detail: '数采仪的小时值或分钟值带有标准以外的标记时，自动在此列出，由工程师登记含义。' },
    hint: '含义不明的数据按存疑处理，不判超标，也不计为有效。登记或改动含义后，已收到的数据随即重新判定，变化列在“判定变更”。',
    looks: { explain: { primary: true } },
  }),
  { path: '/verdict-changes', component: () => import('./ChangeList.vue'), meta: changes },
  { path: '/verdict-changes/:id', component: () => import('./ChangeFile.vue'), meta: changes },
] satisfies FeatureRoutes
