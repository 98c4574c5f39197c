import { defineAsyncComponent } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import type { MorningSource } from '@/features/monitoring/morning/sources'
import { dateText, today } from '@/ui/format'

/** The part of 今日核实 that comes from imported tables. It lists each check's hit with the most rows, most valuable check first, then each check's second hit, and
 * so on. */
export default {
  name: '数据碰撞',
  permission: 'readClues',
  topics: ['cross-hits'],
  path: '/cross-checks',
  async load() {
    const [{ checks }, decidedHits] = await Promise.all([get('/api/cross-checks'), get('/api/cross-hits', { sort: '-decidedAt', size: 20 })])
    const openHits = checks.flatMap(check => check.hits.map((hit, place) => ({ check, hit, place }))).sort((a, b) => a.place - b.place)
    return [
      ...decidedHits.items.filter(row => row.decidedAt && dateText(row.decidedAt) === today())
        .map(row => ({ id: row.id, title: row.title, place: row.party, state: words.CrossHitState[row.state], note: row.figure, done: true })),
      ...openHits.map(({ check, hit }) =>
        ({ id: hit.id, title: check.title, place: hit.party, state: words.CrossHitState.open, note: hit.figure, done: false })),
    ]
  },
  detail: defineAsyncComponent(() => import('./HitDetail.vue')),
} satisfies MorningSource
