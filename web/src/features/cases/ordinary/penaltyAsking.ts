import { ownField, type FormValues, type ShownField } from '@/ui/formOptions'
import { numberText } from '@/ui/format'
import type { Known } from './beside'
import { penaltyText, type CaseFileView, type Choices } from './case'
import { among, findings, firstFinding, tick } from './fits'
import { namesOf } from './people'
import { rangeText } from './range'
import { reportPart } from './reportDraft'
import { ordinalOf, weighedSum } from './violations'

const confiscation = '没收违法所得'

/** The kinds of penalty that are ticked. */
const kindsOf = ({ warning, withFine, other }: FormValues) => [...warning ? ['警告'] : [], ...withFine ? ['罚款'] : [], ...other as string[]]
const proposes = (is: (kind: string) => boolean) => ({ when: (filled: FormValues) => kindsOf(filled).some(is) })
const excuses = (fields: readonly ShownField[], entered: FormValues) =>
  fields.filter(({ key }) => entered[key]).map(({ key }) => ({ of: key.slice(key.indexOf(' ') + 1), reason: entered[key] }))

/** 提交调查报告. What an article orders and is not proposed, and an element without evidence, each ask for their reason. */
export function report(view: CaseFileView, offered: Choices): Known {
  const [weighed, returned] = [weighedSum(view), view.returnedReport]
  const { ordered, allowedKinds: allowed } = view
  const others = allowed.filter(kind => kind !== '警告')
  const either = ordered.find(one => one.instead)
  const forgone = ordered.map(({ step, article, kinds, instead, act }) => ownField(`forgone ${step}`, `不建议${step}的理由`, 'text', {
    hint: `${article}规定应当${step}。${act ? '照此办理的不填，将写入报告和告知书；' : ''}不建议的须写明理由${step === confiscation ? '，如“经查没有违法所得”' : ''}；理由写入决定书。`,
    required: false, most: 200,
    when: filled => kindsOf(filled).length > 0 && !kindsOf(filled).some(kind => kinds.includes(kind)) && !(instead && filled.instead),
  }))
  const unproven = view.elements.filter(one => !one.evidenceIds.length && !one.element.measured).map(({ element: { id, name, how } }) =>
    ownField(`unproven ${id}`, `“${name}”无须另行取证的理由`, 'text', {
      hint: `这一要件暂无对应的证据，通常的证据：${how}。已有证据的，请先在“对应证据”中勾选。`, required: false, most: 200, ...proposes(() => true),
    }))
  const adds = [...forgone, ...unproven]
  const fit: Known['fit'] = {
    course: { draft: { caseId: view.case.id, field: 'course' } },
    conclusion: {},
    warning: tick,
    withFine: { ...tick, label: weighed ? `建议罚款（裁量确认 ${numberText(weighed, 2)} 元）` : '建议罚款（须先作裁量）' },
    other: {
      ...among([...others, ...offered.penaltyKinds]), kind: 'several',
      hint: `${others.length ? `所选档次可以直接作出的有：${others.join('、')}。` : '所选档次没有本机关可以直接作出的其他种类。'}`
        + '没收违法所得达到较大数额的，以及其他各种类，须告知听证权利。',
    },
    instead: either ? { ...tick, label: `不${either.step}，改为${either.instead}（条文规定二者择一）` } : null,
    confiscated: proposes(kind => kind === confiscation),
    gainsFound: proposes(kind => kind === confiscation),
    goods: proposes(kind => kind === '没收非法财物'),
    licence: proposes(kind => kind.endsWith('许可证件')),
    anotherAct: view.doubles.length
      ? { required: true, when: ({ withFine }) => !!withFine, hint: `当事人另有：${view.doubles.map(one => one.said).join('；')}。是同一行为的不得再罚款。` }
      : null,
    otherBasis: proposes(kind => kind !== '罚款' && !allowed.includes(kind)),
  }
  const { warning = ordered.some(one => one.step === '警告'), instead, gainsFound, goods, licence } = returned?.proposed ?? {}
  const { complex, publicInterest, ended } = returned ?? {}
  const [course, conclusion] = [reportPart(view, 'course').text, reportPart(view, 'conclusion').text]
  return {
    given: { course, conclusion, complex, publicInterest, ended, warning, instead, gainsFound, goods, licence, withFine: weighed > 0 },
    fit: { ...fit, ended: tick, complex: tick, publicInterest: tick }, adds, order: [...Object.keys(fit), ...adds.map(field => field.key)],
    more: entered => ({ confiscated: entered.confiscated || null, forgone: excuses(forgone, entered), unproven: excuses(unproven, entered) }),
    next: `制作调查报告，送${namesOf('案件审查人员', view)}审查；调查人员不得审查本案。`,
  }
}

/** 作出处罚决定: one fine, one for each of several violations, or a daily fine that is counted and cannot be set. */
export function decision({ case: it, daily, violations }: CaseFileView): Known {
  const told = it.notice?.penalty
  const heard = it.hearing?.recordedAt && !it.hearing.partyAbsent ? it.hearing : undefined
  const hearingFindings = heard ? { required: true, control: findings('hearingFindings') } : null
  const about: Known['about'] = heard ? [['听证经过', heard.course ?? ''], ['主持人意见', heard.opinion ?? '']] : []
  const given = { fine: told?.fine, hearingFindings: firstFinding() }
  if (daily) {
    const counted = `${penaltyText(told)}，按日数算出。日数有误的，请退回补充调查，由承办人重新计罚。`
    return { given, fit: { fine: null, reason: null, hearingFindings }, about: [['罚款', counted], ...about] }
  }
  const parts = told?.parts
  if (!parts) {
    const hint = `告知的处罚为${told?.fine ? `罚款 ${numberText(told.fine, 2)} 元` : '未含罚款'}；只能不变或者减少。`
    const fit: Known['fit'] = { fine: { hint }, reason: { required: true, when: ({ fine }) => !!fine && fine !== told?.fine }, hearingFindings }
    return { given, fit, about, more: ({ fine }) => ({ fine: fine || null }) }
  }
  const fined = parts.flatMap(({ fine }, at) => (fine ? [{ key: `fine${at}`, fine, one: violations[at]! }] : []))
  return {
    given: { ...given, ...Object.fromEntries(fined.map(({ key, fine }) => [key, fine])) },
    fit: { fine: null, reason: { required: true, when: filled => fined.some(({ key, fine }) => filled[key] !== fine) }, hearingFindings },
    adds: fined.map(({ key, fine, one }) => ownField(key, `${ordinalOf(one.number)}罚款（元）`, 'money', {
      hint: `${one.causeName}，告知 ${numberText(fine, 2)} 元，法定 ${rangeText(one.law!.chosen, one.law!.counted)}；只能不变或者减少。`,
    })),
    order: fined.map(({ key }) => key), more: entered => ({ fines: parts.map((_, at) => entered[`fine${at}`] ?? null) }),
    about: [['告知的处罚', penaltyText(told)], ...about],
  }
}
