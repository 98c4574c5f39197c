import { ownField, type FieldOverrides, type FormValues } from '@/ui/formOptions'
import type { Known } from './beside'
import type { CaseFileView, Choices } from './case'
import { oneOf, tick } from './fits'

/** The form 登记采样情况. It asks for the sampling record only if the file has none for the chosen report. */
export function sampling({ evidence, samplings }: CaseFileView, { sampling: methods }: Choices): Known {
  const pieces = evidence.filter(one => !one.excluded).map(one => one.evidence)
  const reports = pieces.filter(one => one.monitoringReport)
  function overrides({ evidenceId, method, attendance }: FormValues): FieldOverrides {
    const report = reports.find(one => one.id === evidenceId)
    const hasRecord = pieces.some(one => one.origin === 'sample' && report?.originId.startsWith(one.originId))
    const ownMethodField = { required: true, when: () => methods.some(one => one.id === method && !one.samples) }
    return {
      evidenceId: oneOf(reports.map(one => [one.id, one.name])),
      fileId: { required: !samplings.some(each => each.reportId === evidenceId), when: () => !hasRecord },
      standard: ownMethodField, demanded: ownMethodField,
      method: oneOf(methods.map(({ id, name, standard, samples }) => [id, samples ? `${name}（${standard}，${samples} 个样品）` : name])),
      attended: { required: true, when: () => attendance !== 'nobody' }, pointConforms: tick, samplersQualified: tick, covered: tick,
    }
  }
  const tickAll = ownField('allConform', '点位、采样人员和资质范围三项，已逐项核对，均符合', 'tick', {
    required: false,
    onChange: filled => { for (const key of ['pointConforms', 'samplersQualified', 'covered']) filled[key] = filled.allConform },
  })
  return { overrides, adds: [tickAll], next: '请按采样记录如实核对。如有一项不符合，该报告不得用于认定超标。' }
}
