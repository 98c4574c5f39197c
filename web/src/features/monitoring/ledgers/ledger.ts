import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import type { StateTab } from '@/ui/list/columns'
import type { StateWord } from '@/ui/tone'

export type LedgerRow = Schemas['ListLedgersRow']

export const states = words.BalanceState

export const mediumTabs: StateTab[] = [{ key: 'air', word: '燃煤' }, { key: 'water', word: '进水' }]

/** The label for a balance's result, or 待衡算 if it has not been calculated yet. */
export const stateOf = (state: LedgerRow['balance']): StateWord => (state ? states[state] : { word: '待衡算', tone: 'plain' })
