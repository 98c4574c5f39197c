import type { Schemas } from '@/api/served'

export type PartyForm = Schemas['PartyForm']

/** The party while it is typed; sent as it is. */
export interface PartyTyped {
  form: PartyForm | null, name: string, creditCode: string, representative: string, idNumber: string, address: string, phone: string
}
export interface PersonTyped { name: string, position: string, idNumber: string, address: string }
/** The responsible persons while they are typed; sent as it is. */
export interface ResponsibleTyped { persons: PersonTyped[], alone: boolean, whyNot: string }

export const partyWords: Record<PartyForm, { word: string, name: string, representative?: string, address: string, what: string }> = {
  legalPerson: { word: '法人', name: '名称', representative: '法定代表人', address: '住所', what: '公司、合作社、事业单位、村委会' },
  otherOrganisation: { word: '其他组织', name: '名称', representative: '负责人', address: '住所', what: '个人独资企业、合伙企业、领有执照的分支机构' },
  individualBusiness: { word: '个体工商户', name: '字号', representative: '经营者', address: '经营场所', what: '营业执照上的类型为个体工商户' },
  naturalPerson: { word: '自然人', name: '姓名', address: '住址', what: '个人，包括没有营业执照的养殖户和作坊的实际经营者' },
}

/** The party's kind as a label; a kind that was only guessed is marked as unconfirmed. */
export const kindOf = (party: Schemas['Party']) =>
  party.form ? partyWords[party.form].word : `${party.kind === 'person' ? '公民' : '法人或者其他组织'}（待确认）`

/** The fields filled from what is known. The kind stays empty unless somebody entered it. */
export function partyTyped(known?: Schemas['Party'] | null): PartyTyped {
  const isPerson = known?.kind === 'person'
  // An older record may hold an identity number where the credit code belongs.
  const number = isPerson || /^[1-6]\d{5}(19|20)\d{9}[\dX]$/.test(known?.creditCode ?? '') ? known?.creditCode : null
  const lacksTradeName = known?.form === 'individualBusiness' && known.name === known.legalRepresentative
  return {
    form: known?.form ?? null, name: lacksTradeName ? '' : known?.name ?? '', creditCode: number ? '' : known?.creditCode ?? '',
    representative: known?.legalRepresentative ?? '',
    idNumber: number ?? known?.operatorNumber ?? '', address: known?.address ?? '', phone: known?.phone ?? '',
  }
}

/** The kind of party that a credit code suggests. The prefix 91 covers both companies and their branches, so the name is checked too. */
export function formProposed({ creditCode, name }: Pick<PartyTyped, 'creditCode' | 'name'>): PartyForm | undefined {
  if (creditCode.startsWith('92')) return 'individualBusiness'
  if (!/^(91|93|1[12])/.test(creditCode)) return undefined
  if (/(分公司|分厂|合伙）?|个人独资）?)$/.test(name)) return 'otherOrganisation'
  return !creditCode.startsWith('91') || name.endsWith('公司') ? 'legalPerson' : undefined
}

/** Validates the party for the `check` of a form; faults are keyed by the server's field names. */
export function partyFaults(party: PartyTyped, at = 'party.'): Record<string, string[] | undefined> {
  if (!party.form) return { [`${at}form`]: ['请选择当事人类别'] }
  if (party.name.trim()) return {}
  if (party.form !== 'individualBusiness') return { [`${at}name`]: [`请填写${partyWords[party.form].name}`] }
  return party.representative.trim() ? {} : { [`${at}representative`]: ['请填写经营者'] }
}

export const noResponsible = (): ResponsibleTyped => ({ persons: [], alone: false, whyNot: '' })
export const personTyped = (name = '', position = ''): PersonTyped => ({ name, position, idNumber: '', address: '' })

/** Validates the responsible persons for the `check` of a form, like `partyFaults`. */
export const responsibleFaults = (typed: ResponsibleTyped, at = 'responsible.'): Record<string, string[] | undefined> =>
  Object.fromEntries(typed.persons.flatMap((one, index) => [
    [`${at}persons.${index}.name`, one.name.trim() ? undefined : ['请填写责任人员的姓名']],
    [`${at}persons.${index}.position`, one.position.trim() ? undefined : ['请填写责任人员的职务']],
  ]))
