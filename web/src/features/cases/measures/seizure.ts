import type { Schemas } from '@/api/served'
import { ownField, type FormOptions, type FieldOverrides } from '@/ui/formOptions'
import { dateText, today, toMillis } from '@/ui/format'
import { tick } from '../ordinary/fits'
import { later, type Span } from './days'
import { groundsFor } from './grounds'
import { thingsText } from './things'

export type Seizure = Schemas['ListSeizuresRow']

/** The term of a seizure: the days that count, the days excluded for tests, and the days overdue. */
export function spansOf({ inEffectAt, endsOn, endedOn, warnOn, tests }: Seizure): Span[] {
  if (!inEffectAt || !endsOn || !warnOn) return []
  const first = dateText(inEffectAt)
  const until = (day: string) => (endedOn && endedOn < day ? endedOn : day)
  return [
    { from: first, to: first, word: '实施当日，不计', look: 'event' },
    ...tests.filter(test => test.excluded).map((test): Span => ({ from: test.from, to: until(test.to), word: '检测、鉴定，不计', look: 'free' })),
    { from: warnOn, to: until(endsOn), word: '期满前提醒', look: 'more' },
    { from: first, to: until(endsOn), word: '期限内', look: 'counted' },
    { from: later(endsOn, 1), to: endedOn ?? today(), word: '超期', look: 'bad' },
  ]
}

const ifPresent: FieldOverrides[string] = { when: ({ presence }) => presence !== 'absent' }

/** Who was present at a measure. The attendee is prefilled, so he is left out if nobody came. */
export const presenceFit: FieldOverrides = {
  bothOfficers: { ...tick, required: true }, presence: { kind: 'radio' }, attendee: ifPresent, attendeeRelation: ifPresent,
}

// Times are entered to the minute, so the minute of the approval is not before it.
const isBeforeApproval = (at: string, approvedAt: string) => toMillis(at) + 60_000 < toMillis(approvedAt)

/** The form asks for the seal of each item on the list. */
export function seizeAsking({ id, things, approvedAt }: Seizure): FormOptions {
  const sealFields = things.map((thing, at) => ownField(`seal${at}`, `封条编号：${thing.name}${thing.quantity}`, 'text'))
  return {
    path: `/api/seizures/${id}/seize`, next: '制作决定书、清单和现场笔录，期限开始计算。',
    overrides: {
      urgency: approvedAt
        ? { required: true, hint: '开始时间早于批准时间，请填写当时的紧急情况', when: ({ at }) => isBeforeApproval(String(at), approvedAt) }
        : { required: true, hint: '尚未批准：仅情况紧急时可当场实施，事后须补办审批' },
      rightsTold: { ...tick, required: true, when: ({ presence }) => presence !== 'absent' },
      haltsDischarge: tick,
      statement: { when: ({ presence }) => presence !== 'absent' },
      fileIds: { when: ({ at }) => Boolean(at) && dateText(String(at)) < today() },
      ...presenceFit,
      summoned: { ...tick, required: true, when: ({ presence }) => presence === 'absent' },
      summons: { required: true, when: ({ presence }) => presence === 'absent' },
      noStatement: { ...tick, when: ({ presence, statement }) => presence !== 'absent' && !statement },
    },
    order: ['at', 'until', 'urgency', 'bothOfficers', 'presence', 'attendee', 'attendeeRelation', 'summoned', 'summons', 'witness', 'rightsTold',
      'statement', 'noStatement', ...sealFields.map(field => field.key)],
    adds: sealFields, more: entered => ({ seals: sealFields.map(({ key }) => entered[key]) }),
  }
}

/** Only the approval of an urgent measure can have been signed on paper before it is entered. */
export const approvalFit = (isUrgent: boolean): FieldOverrides =>
  (isUrgent ? { fileIds: { required: true, when: ({ signedAt }) => Boolean(signedAt) } } : { signedAt: null, fileIds: null })

/** What the case demands of a measure that is still in effect. */
export const describeReleaseCall = ({ releaseCall, inEffectAt, endedOn }: Pick<Seizure, 'releaseCall' | 'inEffectAt' | 'endedOn'>) =>
  (releaseCall && inEffectAt && !endedOn && !releaseCall.answered ? `${releaseCall.why}，${releaseCall.binding ? '应当立即解除' : '不再需要查封扣押时应当解除'}` : null)

/** Offers the statutory grounds for not carrying out a seizure. */
export const refusalFit = (rules: Schemas['MeasureRules'] | undefined): FieldOverrides =>
  ({ exemptionId: { kind: 'choice', choices: groundsFor(rules, 'exemption'), hint: '请选择一项应当实施的情形，或确认所报情形不成立' }, unfounded: tick })

/** The items still held, and the items freed by partial releases. */
export const heldText = ({ things, held, releases }: Seizure) =>
  (releases.length && held.length ? `${thingsText(held)}（已解除${thingsText(releases.flatMap(part => part.things))}）` : thingsText(things))
