import type { FeatureRoutes } from '@/frame/routes'
import { generatedRoutes } from '@/ui/generated/generatedRoutes'

const entry = (title: string) => ({ title, permission: 'readPeople' } as const)

export default [
  { path: '/uniforms', component: () => import('./UniformList.vue'), meta: entry('制式服装') },
  { path: '/mentorings', component: () => import('./MentoringList.vue'), meta: entry('老带新') },
  { path: '/my-file', component: () => import('./OwnFile.vue'), meta: entry('我的档案') },
  { path: '/mentorings/:id', component: () => import('./MentoringFile.vue'), meta: { title: '结对', permission: 'readPeople' } },
  ...generatedRoutes('/api/exemptions', entry('尽职免责'), {
    begins: { word: '申请免责', permission: 'handleTasks', next: '交法制机构核查。' },
    empty: { title: '暂无您可查看的申请', detail: '已尽职而被追责时，由本人申请，法制机构核查，局领导认定。内容仅本人、法制机构和负责人可查看。' },
    looks: { withdraw: { confirm: '撤回后该申请不再办理。' } },
  }),
] satisfies FeatureRoutes
