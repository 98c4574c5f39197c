import type { Content } from '../notebook/notes'

export type Party = Pick<Content, 'partyForm' | 'partyName' | 'creditCode' | 'legalRepresentative' | 'partyAddress' | 'partyIdentity'>

/** The four kinds of party, each with the labels of its fields. An empty label means that the kind has no such field. */
export const partyKinds = {
  legalPerson: { word: '法人', name: '单位名称', representative: '法定代表人', identity: '', address: '住所' },
  otherOrganisation: { word: '其他组织', name: '单位名称', representative: '负责人', identity: '', address: '住所' },
  individualBusiness: { word: '个体工商户', name: '字号（无字号时填写经营者姓名）', representative: '经营者', identity: '经营者身份证件号码', address: '经营场所' },
  naturalPerson: { word: '自然人', name: '姓名', representative: '', identity: '本人身份证件号码', address: '住址' },
}

export const nobody: Party = { partyForm: null, partyName: '', creditCode: '', legalRepresentative: '', partyAddress: '', partyIdentity: null }

/** The change that switches a party to another kind, clearing the fields that the new kind does not have. */
export const asKind = (partyForm: Party['partyForm']): Partial<Party> => ({
  partyForm,
  ...partyForm === 'naturalPerson' ? { creditCode: '', legalRepresentative: '' } : partyForm === 'individualBusiness' ? {} : { partyIdentity: null },
})

/** The party's details for the heading of a record, as rows of labels and values. Empty values are left out. */
export function partyRows({ partyForm, partyName, creditCode, legalRepresentative, partyAddress, partyIdentity }: Party) {
  const kind = partyForm ? partyKinds[partyForm] : undefined
  return filledRows(kind ? [
    [['被检查人', partyName], ['类别', kind.word]],
    kind.representative ? [['信用代码', creditCode], [kind.representative, legalRepresentative]] : [],
    kind.identity ? [[kind.identity, partyIdentity ?? '']] : [],
    [[kind.address, partyAddress]],
  ] : [[['被检查人', partyName], ['信用代码', creditCode]], [['法定代表人', legalRepresentative]], [['地址', partyAddress]]])
}

/** Rows without their empty cells. */
export const filledRows = (rows: string[][][]) => rows.map(row => row.filter(([, value]) => value!.trim())).filter(row => row.length > 0)

/** The person who represents the party, with the word for their role; undefined until the kind and the name are entered. */
export function headOf({ partyForm, partyName, legalRepresentative, partyIdentity }: Party) {
  const name = partyForm === 'naturalPerson' ? partyName : legalRepresentative
  return partyForm && name ? { name, duty: partyKinds[partyForm].representative || '本人', identity: partyIdentity ?? '' } : undefined
}
