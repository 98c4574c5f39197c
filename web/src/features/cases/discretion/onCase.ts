import { defineAsyncComponent } from 'vue'
import type { OnCase } from '../ordinary/beside'
import { approveDeviation, refuseDeviation } from './deviation'

export default {
  aside: ['claimGround', 'dropGround'],
  asks: { approveDeviation, refuseDeviation },
  forms: {
    assessFine: defineAsyncComponent(() => import('./AssessDrawer.vue')),
    claimGround: defineAsyncComponent(() => import('./ClaimDrawer.vue')),
    dropGround: defineAsyncComponent(() => import('./DropGround.vue')),
  },
  cards: [{ order: 4, card: defineAsyncComponent(() => import('./WeighingCards.vue')) }],
} satisfies OnCase
