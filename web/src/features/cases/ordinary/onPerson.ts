import { defineAsyncComponent } from 'vue'
import type { OnPerson } from '@/features/registry/people/beside'

export default [{ key: 'cases', title: '参与的案件', order: 27, part: defineAsyncComponent(() => import('./PersonCases.vue')) }] satisfies OnPerson
