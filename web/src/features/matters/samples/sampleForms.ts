import type { Schemas, StoredFile } from '@/api/served'
import ResultRows from '@/features/monitoring/measurements/ResultRows.vue'
import { dateText } from '@/ui/format'
import { ownField, type FormOptions, type FormValues } from '@/ui/formOptions'
import ReadReport from './ReadReport.vue'
import type { Sample } from './sample'

export type SampleWork = Schemas['ReadSampleWorkAnswer']

const filledRows = (rows: unknown) => ((rows ?? []) as Schemas['ResultRow'][]).filter(row => row.value.trim() || row.converted?.trim())
const rowsControl = (sample: Sample) => ({
  is: ResultRows,
  takes: () => ({
    outletId: sample.details?.outletId ?? undefined, enterpriseId: sample.enterpriseId ?? undefined, point: sample.point, day: dateText(sample.takenAt),
    wanted: sample.factors,
  }),
})

/** The form of a report. It takes along the other open bottles, or those of the report that it corrects. The certificate follows the laboratory. */
function reportForm(sample: Sample, work: SampleWork | undefined): Partial<FormOptions> {
  const [last, laboratories] = [sample.reports.at(-1), work?.laboratories ?? []]
  const others = (work?.others ?? []).filter(one => one.state !== 'void' && one.reports.at(-1)?.number === last?.number)
  const corrected = sample.inspectionId ? last : undefined
  const certificateOf = (name: unknown) => {
    const known = laboratories.find(one => one.name === name)
    return { accreditation: known?.accreditation ?? '', accreditedUntil: known?.accreditedUntil ?? null }
  }
  const asksReceipt = (filled: FormValues) => !sample.receipt && !!filled.receivedAt
  const fillFromScan = (filled: FormValues) => (values: FormValues, files: StoredFile[]) => {
    const certificate = values.laboratory && values.laboratory !== filled.laboratory ? certificateOf(values.laboratory) : {}
    Object.assign(filled, certificate, values, { fileIds: [...filled.fileIds as StoredFile[], ...files] })
  }
  const reader = { is: ReadReport, takes: (filled: FormValues) => ({ samples: [sample, ...others], fill: fillFromScan(filled) }) }
  return {
    wide: true,
    initial: Object.fromEntries(others.map(one => [one.id, one.reports.at(-1)?.rows?.map(row => ({ ...row }))])),
    overrides: {
      correctedFor: corrected ? { required: true } : null,
      day: corrected ? { label: '更正后的报告日期', hint: `原报告日期为 ${corrected.day}；仅录入有误时填原日期` } : {},
      rows: sample.inspectionId ? { label: `样品 ${sample.bottle} 的结果`, kind: 'rows', control: rowsControl(sample) } : null,
      laboratory: { offers: laboratories.map(one => one.name), onChange: filled => { Object.assign(filled, certificateOf(filled.laboratory)) } },
      receivedAt: sample.receipt || !sample.inspectionId ? null : {},
      seal: { kind: 'radio', when: asksReceipt },
      note: { when: filled => asksReceipt(filled) && !!filled.seal && filled.seal !== 'whole' },
    },
    adds: [
      ...sample.inspectionId ? [ownField('scan', '', 'rows', { required: false, control: reader })] : [],
      ...others.map(one =>
        ownField(one.id, `样品 ${one.bottle} 的结果`, 'rows', { required: false, hint: '不在该报告中的项目无需填写', control: rowsControl(one) })),
    ],
    order: ['scan', 'rows', ...others.map(one => one.id), ...corrected ? ['correctedFor'] : []],
    more: entered => ({
      rows: filledRows(entered.rows),
      others: others.map(one => ({ id: one.id, rows: filledRows(entered[one.id]) })).filter(one => one.rows.length > 0),
    }),
  }
}

/** What the page knows of the form of each action on a sample. */
export function formOf(sample: Sample, act: string, work: SampleWork | undefined): Partial<FormOptions> {
  if (act === 'report' || act === 'correct') return reportForm(sample, work)
  return act === 'tell' ? { overrides: { how: { kind: 'radio' } } } : {}
}
