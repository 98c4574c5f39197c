import { ownField, type FormValues, type ShownField } from '@/ui/formOptions'
import { numberText } from '@/ui/format'
import type { Known } from './beside'
import { penaltyText, type CaseFileView, type Choices } from './case'
import { among, findings, firstFinding, tick } from './fits'
import { namesOf } from './people'
import { rangeText } from './range'
import { editedText } from './reportDraft'
import { ordinalOf, weighedSum } from './violations'

const confiscation = '没收违法所得'

/** The kinds of penalty that are ticked. */
const kindsOf = ({ warning, withFine, other }: FormValues) => [...warning ? ['警告'] : [], ...withFine ? ['罚款'] : [], ...other as string[]]
const whenProposed = (matches: (kind: string) => boolean) => ({ when: (filled: FormValues) => kindsOf(filled).some(matches) })
const collectReasons = (fields: readonly ShownField[], entered: FormValues) =>
  fields.filter(({ key }) => entered[key]).map(({ key }) => ({ of: key.slice(key.indexOf(' ') + 1), reason: entered[key] }))

/** 提交调查报告. The form asks for a reason for each mandatory penalty that is not proposed, and for each element without evidence. */
export function report(view: CaseFileView, offered: Choices): Known {
  const assessedSum = weighedSum(view)
  const { ordered, allowedKinds: allowed } = view
  const others = allowed.filter(kind => kind !== '警告')
  const setAside = view.case.filing.setAside.map(one => `“${one.name}”（最高 ${numberText(one.maxFine, 2)} 元）`)
  const alternative = ordered.find(one => one.instead)
  const forgoneFields = ordered.map(({ step, article, kinds, instead, act }) => ownField(`forgone ${step}`, `不建议${step}的理由`, 'text', {
    hint: `${article}规定应当${step}。${act ? '按此办理时无需填写，将写入报告和告知书；' : ''}不建议时须说明理由${step === confiscation ? '，如“经查没有违法所得”' : ''}；理由写入决定书。`,
    required: false, most: 200,
    when: filled => kindsOf(filled).length > 0 && !kindsOf(filled).some(kind => kinds.includes(kind)) && !(instead && filled.instead),
  }))
  const unprovenFields = view.elements.filter(one => !one.evidenceIds.length && !one.element.measured).map(({ element: { id, name, how } }) =>
    ownField(`unproven ${id}`, `“${name}”无须另行取证的理由`, 'text', {
      hint: `该要件暂无对应的证据，通常的证据：${how}。如已有证据，请先在“对应证据”中勾选。`, required: false, most: 200, ...whenProposed(() => true),
    }))
  const extraFields = [...forgoneFields, ...unprovenFields]
  const overrides: Known['overrides'] = {
    course: { draft: { caseId: view.case.id, field: 'course' } },
    conclusion: {},
    warning: tick,
    withFine: { ...tick, label: assessedSum ? `建议罚款（裁量确认 ${numberText(assessedSum, 2)} 元）` : '建议罚款（须先作裁量）' },
    other: {
      ...among([...others, ...offered.penaltyKinds]), kind: 'several',
      hint: `${others.length ? `所选档次可直接作出的有：${others.join('、')}。` : '所选档次无本机关可直接作出的其他种类。'}`
        + '没收违法所得达到较大数额，或适用其他各种类时，须告知听证权利。',
    },
    instead: alternative ? { ...tick, label: `不${alternative.step}，改为${alternative.instead}（条文规定二者择一）` } : null,
    confiscated: whenProposed(kind => kind === confiscation),
    restituted: whenProposed(kind => kind === confiscation),
    gainsFound: whenProposed(kind => kind === confiscation),
    goods: whenProposed(kind => kind === '没收非法财物'),
    licence: whenProposed(kind => kind.endsWith('许可证件')),
    period: whenProposed(kind => /暂扣|从业|不得申请|停产停业/.test(kind)),
    withinDays: whenProposed(kind => /财物|许可证件|资质|拆除/.test(kind)),
    lowerFine: setAside.length
      ? { when: ({ withFine }) => !!withFine, hint: `同一行为曾按${setAside.join('、')}认定。当前依据罚款较低时须填写，并经法制审核。` }
      : null,
    anotherAct: view.doubles.length
      ? { required: true, when: ({ withFine }) => !!withFine, hint: `当事人另有：${view.doubles.map(one => one.said).join('；')}。如为同一行为，不得再罚款。` }
      : null,
    otherBasis: whenProposed(kind => kind !== '罚款' && kind !== confiscation && !allowed.includes(kind)),
  }
  return {
    initial: { course: editedText(view, 'course'), conclusion: editedText(view, 'conclusion') },
    overrides: { ...overrides, ended: tick, complex: tick, publicInterest: tick }, adds: extraFields,
      order: [...Object.keys(overrides), ...extraFields.map(field => field.key)],
    more: entered =>
      ({ confiscated: entered.confiscated || null, restituted: entered.restituted || null, withinDays: entered.withinDays || null,
        forgone: collectReasons(forgoneFields, entered), unproven: collectReasons(unprovenFields, entered) }),
    next: `制作调查报告，送${namesOf('案件审查人员', view)}审查；调查人员不得审查本案。`,
  }
}

/** 作出处罚决定: one fine, one for each of several violations, or a daily fine that is counted and cannot be set. */
export function decision({ case: it, daily, violations, awaitsPleaEffect }: CaseFileView): Known {
  const noticePenalty = it.notice?.penalty
  const heldHearing = it.hearing?.recordedAt && !it.hearing.partyAbsent ? it.hearing : undefined
  const hearingFindings = heldHearing && !heldHearing.partyLeft ? { required: true, control: findings('hearingFindings') } : null
  const pleaEffect = awaitsPleaEffect || hearingFindings ? {} : null
  const about: Known['about'] = heldHearing ? [['听证经过', heldHearing.course ?? ''], ['主持人意见', heldHearing.opinion ?? '']] : []
  const initial = { hearingFindings: firstFinding() }
  if (daily) {
    const fineText = `${penaltyText(noticePenalty)}，按日数计算。如日数有误，请退回补充调查，由承办人重新计罚。`
    return { initial, overrides: { fine: null, reason: null, hearingFindings, pleaEffect }, about: [['罚款', fineText], ...about] }
  }
  const parts = noticePenalty?.parts
  if (!parts) {
    const hint = `告知的处罚为${noticePenalty?.fine ? `罚款 ${numberText(noticePenalty.fine, 2)} 元` : '未含罚款'}；只能不变或减少。`
    const overrides: Known['overrides'] = { fine: { hint }, reason: { required: true, when: ({ fine }) => !!fine && fine !== noticePenalty?.fine },
      hearingFindings, pleaEffect }
    return { initial, overrides, about, more: ({ fine }) => ({ fine: fine || null }) }
  }
  const finedParts = parts.flatMap(({ fine }, at) => (fine ? [{ key: `fine${at}`, fine, one: violations[at]! }] : []))
  return {
    initial: { ...initial, ...Object.fromEntries(finedParts.map(({ key, fine }) => [key, fine])) },
    overrides: {
      fine: null, reason: { required: true, when: filled => finedParts.some(({ key, fine }) => filled[key] !== fine) }, hearingFindings, pleaEffect,
    },
    adds: finedParts.map(({ key, fine, one }) => ownField(key, `${ordinalOf(one.number)}罚款（元）`, 'money', {
      hint: `${one.causeName}，告知 ${numberText(fine, 2)} 元，法定 ${rangeText(one.law!.chosen, one.law!.counted)}；只能不变或减少。`,
    })),
    order: finedParts.map(({ key }) => key), more: entered => ({ fines: parts.map((_, at) => entered[`fine${at}`] ?? null) }),
    about: [['告知的处罚', penaltyText(noticePenalty)], ...about],
  }
}
