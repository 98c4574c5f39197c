import { defineAsyncComponent } from 'vue'
import type { OnCase } from '../ordinary/beside'

export default { cards: [{ order: 2, card: defineAsyncComponent(() => import('./TypedBasisCard.vue')) }] } satisfies OnCase
