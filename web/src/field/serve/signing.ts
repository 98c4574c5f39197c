import type { PartyForm } from '@/features/cases/ordinary/party'
import type { Sheet } from '../review/things'

/** A paper as it is served. `colleague` is the second officer, if the visit has already determined who that is. */
export interface Serving {
  about: string, sheet: Sheet, matter: string, party: string, form: PartyForm | null, signer: string, place: string, colleague?: string
}

/** The details entered at the door. Pictures are data URLs. The first signature fixes `at`, `fix` and everything above the signature. */
export interface Signing {
  id: string, receiver: string, capacity: string, detail: string, place: string, colleague: string
  left: boolean, reason: string, witness: string, witnessOf: string, photos: string[], marks: string[], at?: string, fix?: string
}

export interface Signer { role: string, name: string, says: string }

const clerk = '负责收件的人'
const family = '同住成年家属'
const agent = '委托代理人'
const agents = [agent, '指定的代收人']

/** Who may take a paper for a kind of party, the party itself first (民事诉讼法 art 88, through 处罚法 art 61). */
export const capacities = (form: PartyForm | null) => [
  ...form === null ? ['本人或者单位负责人', clerk, family]
    : { legalPerson: ['法定代表人', clerk], otherOrganisation: ['主要负责人', clerk], individualBusiness: ['经营者', clerk, family], naturalPerson: ['本人', family] }[form],
  ...agents,
]

/** The label of the detail that must be recorded about somebody who receives the paper for the party. */
export const detailWord = (capacity: string) =>
  capacity === clerk ? '部门和职务' : capacity === family ? '与受送达人的关系' : agents.includes(capacity) ? '委托书或者指定的凭据' : undefined

export const relationOf = ({ capacity, detail }: Signing) =>
  [capacity, detailWord(capacity) && detail, capacity === family && '本人不在'].filter(Boolean).join('，')

export const lackOf = (it: Signing, me: string) => [
  !it.capacity && '请选择收件人的身份。',
  // 民事诉讼法 art 89, and art 132 of its interpretation.
  it.left && it.capacity === agent && '代理人拒收时不能留置，请向当事人送达。如当事人指定其代收，请选择“指定的代收人”。',
  !it.receiver && '请填写收件人姓名。',
  !!detailWord(it.capacity) && !it.detail && `请填写${detailWord(it.capacity)}。`,
  !it.place && '请填写送达地点。',
  !it.colleague && '请选择另一名送达人。',
  it.left && !it.reason && '请填写拒收理由。',
  it.left && !it.witness && it.photos.length === 0 && '留置送达须有见证人，或拍摄送达过程。',
  it.left && !!it.witness && !it.witnessOf && '请填写见证人的单位和职务。',
  it.left && [it.receiver, it.colleague, me].includes(it.witness) && '收件人和送达人不能作见证人。',
  [it.receiver, it.detail, it.witness, it.witnessOf].some(text => text.length > 50) && '姓名、职务和单位均不得超过 50 字。',
  [it.place, it.reason].some(text => text.length > 200) && '地点和拒收理由均不得超过 200 字。',
].find(Boolean) || undefined

/** The signers in signing order. The officers come last, since they attest what has happened. */
export function signersOf(it: Signing, me: string): Signer[] {
  const outcomeText = it.left ? '收件人拒绝签收，文书已留在送达地点。' : '文书已当面交给收件人。'
  return [
    ...!it.left ? [{ role: '收件人', name: it.receiver, says: '我已收到这份文书的纸质件。签字只表示收到，不表示同意。' }]
      : it.witness ? [{ role: '见证人', name: it.witness, says: `我在场见证：${outcomeText}` }] : [],
    ...[me, it.colleague].map(name => ({ role: '送达人', name, says: outcomeText })),
  ]
}

/** The passage of a paper that states its demand, verbatim; empty if it has no such passage. */
export function gistOf({ lines }: Sheet) {
  const texts = lines.map(line => line.text ?? '')
  const at = texts.findIndex(text => /(以下改正|如下行政处罚)：$/.test(text))
  if (at < 0) return ''
  const end = texts.findIndex((text, index) => index > at + 1 && !/^\d+．/.test(text))
  return texts[at]!.split(/的规定(?:一并处理)?，/).pop() + texts.slice(at + 1, end < 0 ? undefined : end).join('')
}
