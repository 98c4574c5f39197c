import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/own-training', component: () => import('./OwnTraining.vue'), meta: { permission: 'readPeople' } },
  { path: '/exam-questions', component: () => import('./QuestionList.vue'), meta: { title: '题库', permission: 'runTraining' } },
  { path: '/exam-questions/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'exam-questions' },
    meta: { title: '导入试题', permission: 'runTraining' } },
  { path: '/courses/:id/analysis', component: () => import('./BankAnalysis.vue'), meta: { title: '试题分析', permission: 'runTraining' } },
  { path: '/exams', component: () => import('./ExamList.vue'), meta: { title: '考试', permission: 'readPeople' } },
  { path: '/exams/:id', component: () => import('./ExamFile.vue'), meta: { title: '考试', permission: 'readPeople' } },
  { path: '/sittings', component: () => import('./SittingList.vue'), meta: { title: '成绩', permission: 'runTraining' } },
  { path: '/sittings/:id', component: () => import('./SittingFile.vue'), meta: { title: '答卷', permission: 'runTraining' } },
  // Without the frame: a thousand examinees hold no live line, and do not look at their inbox whenever one of them hands in.
  { path: '/sittings/:id/paper', component: () => import('./PaperPage.vue'), meta: { title: '答题', bare: true } },
] satisfies FeatureRoutes
