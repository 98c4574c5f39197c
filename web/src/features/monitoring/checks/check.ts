import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import type { StateWord } from '@/ui/tone'

export type CheckRow = Schemas['ListCatalogueRow']
export type SelfAnswer = Schemas['CheckOneselfAnswer']

export const severities = words.JudgementSeverity

export const media: Record<Schemas['Medium'], string> = { air: '废气', water: '废水' }

export function standing(row: { setAsideAt?: string | null, goneAt?: string | null }): StateWord {
  if (row.setAsideAt) return { word: '已搁置', tone: 'paused' }
  return row.goneAt ? { word: '不再成立', tone: 'paused' } : { word: '有效', tone: 'accent' }
}

/** Formats a number with at most four decimals and no trailing zeros. */
export const short = (value: number) => String(Math.round(value * 10000) / 10000)
