import { defineAsyncComponent } from 'vue'
import type { Schemas } from '@/api/served'
import type { ShownField } from '@/ui/formOptions'
import { today } from '@/ui/format'
import { pickFault, type Picked } from '../cause-selection/pick'

type FieldOverride = Partial<ShownField>

export const tick: FieldOverride = { kind: 'tick' }
/** A choice field from pairs of the key that is sent and its label. */
export const oneOf = (choices: readonly (readonly [key: string, word: string])[]): FieldOverride => ({ kind: 'choice', choices: Object.fromEntries(choices) })
export const among = (words: readonly string[]) => oneOf(words.map(word => [word, word]))

// These controls are loaded lazily, because the phone also reads the forms and must not load them.
const FindingRows = defineAsyncComponent(() => import('./FindingRows.vue'))

export const cause: FieldOverride['control'] = {
  is: defineAsyncComponent(() => import('../cause-selection/CausePicker.vue')),
  takes: ({ facts, actTo }) => ({ facts, actDay: actTo ?? today() }),
  fault: ({ causeCode }) => pickFault(causeCode as Picked),
}

const VoteRows = defineAsyncComponent(() => import('./VoteRows.vue'))

/** A vote while it is entered. */
export interface VoteTyped { personId: string, agrees: boolean | null, opinion: string }

export const votes = (heads: readonly Schemas['CaseDesksHead'][]): FieldOverride['control'] => ({
  is: VoteRows,
  takes: () => ({ heads }),
  fault: filled => ((filled.votes as VoteTyped[]).some(vote => vote.agrees === null) ? '请选择每位参加人是否同意；未参加的人员请移除' : undefined),
})

export const firstFinding = (): Schemas['ArgumentFinding'][] => [{ argument: '', accepted: false, reason: '' }]
export const findings = (key: string, caseId?: string): FieldOverride['control'] => ({
  is: FindingRows,
  takes: () => ({ caseId }),
  fault: filled => ((filled[key] as Schemas['ArgumentFinding'][]).some(one => !one.argument.trim() || !one.reason.trim()) ? '每条意见均须填写内容和理由' : undefined),
})
