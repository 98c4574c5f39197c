import { defineAsyncComponent } from 'vue'
import { get } from '@/api/client'
import type { OnCase } from '../ordinary/beside'
import { tick } from '../ordinary/fits'
import { proposeDailyFine } from './dailyFine'

const ThingsInput = defineAsyncComponent(() => import('./ThingsInput.vue'))

export default {
  begins: ['proposePreservation', 'proposeSeizure', 'proposeDailyFine'],
  prompts: ['proposeDailyFine'],
  aside: ['planReinspection', 'recountDailyFine', 'forgoCurb', 'forgoSeizure', 'reportCorrection'],
  asks: {
    proposeDailyFine,
    proposePreservation: () => ({
      verb: '提请', next: '交负责人审批；如情况紧急，提请后可先实施。',
      overrides: { things: { required: true, control: { is: ThingsInput } }, onlyEvidence: { ...tick, required: true } },
    }),
  },
  forms: {
    proposeSeizure: defineAsyncComponent(() => import('./ProposeSeizure.vue')),
    orderCurb: defineAsyncComponent(() => import('./OrderCurb.vue')),
  },
  leads: { proposeDailyFine: async id => `/cases/${(await get(`/api/cases/${id}/rounds`)).cases.at(-1)?.id ?? id}` },
  cards: [{ order: 20, card: defineAsyncComponent(() => import('./RoundsCard.vue')) }],
} satisfies OnCase
