import { words } from '@/api/words'
import type { FieldOverrides } from '@/ui/formOptions'
import type { Known } from '../ordinary/beside'
import type { CaseFileView } from '../ordinary/case'
import { oneOf } from '../ordinary/fits'

const successionKinds: readonly unknown[] = ['merged', 'split']

/** A successor is entered in full. Of a party with a new name, only what has changed is entered. */
function fitDetails(kind: unknown): FieldOverrides {
  const required = { required: true, hint: '' }
  if (successionKinds.includes(kind)) {
    return { name: { ...required, label: '承受人名称' }, creditCode: required, representative: required, address: required }
  }
  if (kind !== 'renamed') return { name: null, creditCode: null, representative: null, address: null }
  const ifChanged = { hint: '如未变更，无需填写。' }
  return { name: { ...required, label: '新名称' }, creditCode: { hint: '仅在本案有多个承受人时填写更名者的代码。' }, representative: ifChanged, address: ifChanged }
}

/** 登记当事人变动. Nobody succeeds a person, and a new name before the decision is a correction of the party. */
export function recordPartyEvent({ case: { party, decision }, daily }: CaseFileView): Known {
  const isPerson = party.kind === 'person' || party.form === 'individualBusiness'
  const isDecided = Boolean(decision ?? daily)
  const kinds = Object.entries(words.PartyEventKind).filter(([key]) => (key === 'renamed' ? isDecided : !isPerson || !successionKinds.includes(key)))
  return {
    overrides: ({ kind }) => ({ kind: oneOf(kinds.map(([key, { word }]) => [key, word])), ...fitDetails(kind) }),
    next: isDecided ? '已有的文书不变；此后的催告书、强制执行申请书使用新名称或承受人。' : '如当事人已更名或有权利义务承受人，请另行办理“补正当事人信息”。',
  }
}
