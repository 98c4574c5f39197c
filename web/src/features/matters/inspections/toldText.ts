import type { Schemas } from '@/api/served'
import { shortText } from '@/ui/format'

type Told = Partial<Pick<Schemas['RecordContent'],
  'rightsReadAt' | 'partyConfirmed' | 'confirmationNote' | 'withdrawalOfferedAt' | 'withdrawalAsked' | 'withdrawalNote'>>

export function rightsText({ rightsReadAt, partyConfirmed, confirmationNote }: Told) {
  if (!rightsReadAt) return '未记录'
  return `${shortText(rightsReadAt)}，${partyConfirmed ? '当事人已确认' : partyConfirmed === false ? `未确认：${confirmationNote}` : '未记录确认'}`
}

/** Only a party who was told of the right can be said not to have used it. */
export function withdrawalText({ rightsReadAt, withdrawalOfferedAt, withdrawalAsked, withdrawalNote }: Told) {
  if (withdrawalAsked) return `当事人申请回避：${withdrawalNote}`
  return rightsReadAt || withdrawalOfferedAt ? '当事人未申请回避' : '未记录'
}
