import { defineAsyncComponent } from 'vue'
import { get } from '@/api/client'
import type { OnCase } from '../ordinary/beside'

/** Leads to the comparison page if the assessed fine shows that the other law should apply. */
async function comparisonPath(id: string) {
  const wrong = (await get(`/api/cases/${id}`)).laws.find(one => one.comparison.otherIsLighter)
  return wrong && `/cases/${id}/law?violation=${wrong.violation}`
}

export default {
  leads: { assessFine: comparisonPath },
  cards: [{ order: 3, card: defineAsyncComponent(() => import('./LawCard.vue')) }],
} satisfies OnCase
