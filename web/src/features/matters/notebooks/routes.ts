import type { FeatureRoutes } from '@/frame/routes'
import { generatedRoutes } from '@/ui/generated/generatedRoutes'

export default [
  { path: '/notebooks', component: () => import('./NotebookList.vue'), meta: { title: '现场记录', permission: 'readClues' } },
  { path: '/notebooks/:id', component: () => import('./NotebookFile.vue'), meta: { title: '现场记录', permission: 'readClues' } },
  ...generatedRoutes('/api/phones', { title: '执法手机', permission: 'handleTasks' }, {
    name: phone => `${phone.personName}的${phone.name}`,
    empty: { title: '暂无已登记的手机', detail: '执法人员在手机上打开执法端、登录并设好解锁方式，手机就登记在这里。' },
    hint: '报失以后，这部手机传来的记录须负责人核实才能入卷。丢了手机的，还请本人修改登录口令；没有做完的笔录，在“现场记录”里转到电脑续写。',
  }),
] satisfies FeatureRoutes
