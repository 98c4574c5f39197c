import { defineAsyncComponent } from 'vue'
import type { OnPerson } from '@/features/registry/people/beside'

export default [{ key: 'exams', title: '考试和实训', order: 25, part: defineAsyncComponent(() => import('./PersonExams.vue')) }] satisfies OnPerson
