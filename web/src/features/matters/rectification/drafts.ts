import type { FormValues } from '@/ui/formOptions'
import { today } from '@/ui/format'

/** The initial values of an action's form. The signer reviews and edits them; an addressee is never prefilled. */
export function draftOf(problem: { target: string, enterpriseId?: string | null, draftDemand?: string | null }, act: string): FormValues {
  switch (act) {
    case 'assign': return { owner: problem.enterpriseId ? problem.target : '', demand: problem.draftDemand ?? '' }
    case 'urge': return { demand: '立即完成整改，并提交整改前后的照片。' }
    case 'summon': return { topic: '说明未按期整改的原因，提出完成整改的措施和日期。' }
    case 'talk': return { on: today() }
    case 'handOver': return { demand: '请依职责调查处理。' }
    default: return {}
  }
}

/** The action that carries out each proposal. */
export const proposed: Readonly<Record<string, string>> = { 督办: 'urge', 约谈: 'summon', 移交: 'handOver' }

export const isOpen = (state: string) => ['assigned', 'urged', 'summoned', 'handedOver'].includes(state)

/** The beginning of a long text, as a title. */
export const headOf = (matter: string) => (matter.length > 40 ? `${matter.slice(0, 40)}…` : matter)
