import { defineAsyncComponent } from 'vue'
import type { OnCase } from '../ordinary/beside'

export default {
  begins: ['proposeCrimeTransfer', 'proposeDetention', 'proposeReferral', 'raiseDamageClue'],
  aside: ['enterCrimeFigures', 'dismissCrimeHints', 'enterDemand', 'forgoDetention', 'endByTransfer', 'resumeAfterTransfer'],
  forms: {
    proposeCrimeTransfer: defineAsyncComponent(() => import('./ProposeCrime.vue')),
    proposeDetention: defineAsyncComponent(() => import('./ProposeDetention.vue')),
    enterCrimeFigures: defineAsyncComponent(() => import('./CrimeFigures.vue')),
  },
  cards: [{ order: 12, card: defineAsyncComponent(() => import('./CrimeHints.vue')) }],
} satisfies OnCase
