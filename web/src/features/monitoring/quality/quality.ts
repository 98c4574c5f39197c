import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import type { StateTab } from '@/ui/list/columns'

export type QualityRow = Schemas['ListQualityChecksRow']
export type OutletQuality = Schemas['ListQualityChecksOutletQuality']

export const results = words.InstrumentCheckResult

export const states = words.QualityState

export const stateTabs: StateTab[] = (['waiting', 'standing', 'refused'] as const).map(key => ({ key, word: states[key].word }))
