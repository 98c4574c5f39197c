import type { FormValues } from '@/ui/formOptions'
import type { Known } from './beside'
import type { CaseFileView, Choices } from './case'
import { oneOf, tick } from './fits'

/** The form 登记采样情况 starts with the first report that has no sampling record, or else with the values entered for the last report. */
export function sampling({ evidence, samplings }: CaseFileView, choices: Choices): Known {
  const methods = choices.sampling
  const reports = evidence.filter(one => !one.excluded && one.evidence.monitoringReport).map(one => one.evidence)
  const report = reports.find(one => !samplings.some(each => each.reportId === one.id)) ?? reports.at(-1)
  const savedSampling = samplings.find(each => each.reportId === report?.id)
  const ownMethodField = { required: true, when: ({ method }: FormValues) => methods.some(one => one.id === method && !one.samples) }
  return {
    given: { laboratory: report?.provider, ...savedSampling, evidenceId: report?.id },
    fit: {
      evidenceId: oneOf(reports.map(one => [one.id, one.name])), fileId: { required: !savedSampling }, standard: ownMethodField, demanded: ownMethodField,
      method: oneOf(methods.map(({ id, name, standard, samples }) => [id, samples ? `${name}（${standard}，${samples} 个样品）` : name])),
      attended: { required: true, when: ({ attendance }) => attendance !== 'nobody' }, pointConforms: tick, samplersQualified: tick, covered: tick,
    },
    next: '请照采样记录如实填写。有一项不符合的，这份报告不能用来认定超标。',
  }
}
