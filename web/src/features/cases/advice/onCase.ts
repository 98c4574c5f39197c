import { defineAsyncComponent } from 'vue'
import type { OnCase } from '../ordinary/beside'

export default { cards: [{ order: 6, card: defineAsyncComponent(() => import('./AdviceCard.vue')) }] } satisfies OnCase
