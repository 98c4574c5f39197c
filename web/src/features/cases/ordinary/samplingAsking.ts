import type { FormValues } from '@/ui/formOptions'
import type { Known } from './beside'
import type { CaseFileView, Choices } from './case'
import { oneOf, tick } from './fits'

/** 登记采样情况: it begins with the first report that has none, or else with what was entered for the last one. */
export function sampling({ evidence, samplings }: CaseFileView, offered: Choices): Known {
  const methods = offered.sampling
  const reports = evidence.filter(one => !one.excluded && one.evidence.monitoringReport).map(one => one.evidence)
  const report = reports.find(one => !samplings.some(each => each.reportId === one.id)) ?? reports.at(-1)
  const was = samplings.find(each => each.reportId === report?.id)
  const own = { required: true, when: ({ method }: FormValues) => methods.some(one => one.id === method && !one.samples) }
  return {
    given: { laboratory: report?.provider, ...was, evidenceId: report?.id },
    fit: {
      evidenceId: oneOf(reports.map(one => [one.id, one.name])), fileId: { required: !was }, standard: own, demanded: own,
      method: oneOf(methods.map(({ id, name, standard, samples }) => [id, samples ? `${name}（${standard}，${samples} 个样品）` : name])),
      attended: { required: true, when: ({ attendance }) => attendance !== 'nobody' }, pointConforms: tick, samplersQualified: tick, covered: tick,
    },
    next: '请照采样记录如实填写。有一项不符合的，这份报告不能用来认定超标。',
  }
}
