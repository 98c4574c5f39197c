import { defineAsyncComponent } from 'vue'
import { post } from '@/api/client'
import { fieldsOf, ownField, type FormValues } from '@/ui/formOptions'
import type { Known } from './beside'
import type { CaseFileView } from './case'
import { tick } from './fits'

const HoldingPicker = defineAsyncComponent(() => import('./HoldingPicker.vue'))

const uploads = ({ ids }: FormValues) => !(ids as string[] | undefined)?.length

/** The form 登记证据 first offers what the bureau already holds. Once something is ticked, it asks for nothing else. */
export function evidence({ case: { id } }: CaseFileView): Known {
  const base = `/api/cases/${id}`
  const overrides = Object.fromEntries((fieldsOf(`${base}/evidence`) ?? []).map(({ key }) => [key, { when: uploads }]))
  return {
    overrides: { ...overrides, monitoringReport: { ...tick, when: uploads } },
    adds: [ownField('ids', '本局已有的材料', 'several', {
      required: false, hint: '勾选即可入卷，无需下载再上传；其他证据在下方上传。', control: { is: HoldingPicker, takes: () => ({ caseId: id }) },
    })],
    order: ['ids', 'kind', 'name', 'fileId', 'takenOn', 'provider', 'proves', 'point'],
    send: (body, filled) => (uploads(filled) ? post(`${base}/evidence`, body) : post(`${base}/take-evidence`, { version: body.version, ids: filled.ids })),
  }
}
