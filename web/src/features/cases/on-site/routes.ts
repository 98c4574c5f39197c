import type { FeatureRoutes } from '@/frame/routes'
import { generatedRoutes } from '@/ui/generated/generatedRoutes'

const orders = { title: '现场责令改正', permission: 'readCases' } as const
const services = { title: '手机送达', permission: 'readCases' } as const

export default [
  generatedRoutes('/api/site-orders', orders, { empty: { title: '暂无现场责令改正', detail: '笔录封存后，执法人员在手机上制作并送达。', from: '/tasks' } })[0]!,
  { path: '/site-orders/:id', component: () => import('./SiteOrderFile.vue'), meta: orders },
  generatedRoutes('/api/phone-services', services, { empty: { title: '暂无在手机上签收的文书', detail: '在手机的任务页点击“送达文书”。', from: '/tasks' } })[0]!,
  { path: '/phone-services/:id', component: () => import('./PhoneServiceFile.vue'), meta: services },
] satisfies FeatureRoutes
