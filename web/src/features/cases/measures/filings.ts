import type { FieldOverrides } from '@/ui/formOptions'

/** Field overrides for a submission on a measure. Only an officer, who enters it from paper, gives the day of receipt. */
export const filingFit = (act: string, byParty: boolean): FieldOverrides =>
  ({ receivedOn: byParty ? null : { hint: '不填为今天' }, ...(act === 'fileCompletion' ? { fileIds: { required: true } } : {}) })
