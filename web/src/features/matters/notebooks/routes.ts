import type { FeatureRoutes } from '@/frame/routes'
import { generatedRoutes } from '@/ui/generated/generatedRoutes'

export default [
  { path: '/notebooks', component: () => import('./NotebookList.vue'), meta: { title: '现场记录', permission: 'readClues' } },
  { path: '/notebooks/:id', component: () => import('./NotebookFile.vue'), meta: { title: '现场记录', permission: 'readClues' } },
  ...generatedRoutes('/api/phones', { title: '执法手机', permission: 'handleTasks' }, {
    name: phone => `${phone.personName}的${phone.name}`, opensAt: 'all',
    empty: { title: '暂无已登记的手机', detail: '执法人员在手机上打开执法端、登录并设置解锁方式后，手机自动登记。' },
    hint: '报失后，该手机上传的记录须经负责人核实方可入卷。请遗失手机的人员修改登录密码；未完成的笔录可在“现场记录”中转到电脑续写。',
  }),
] satisfies FeatureRoutes
