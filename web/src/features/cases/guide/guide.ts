import type { Schemas } from '@/api/served'

export type Guide = Schemas['ReadGuideGuide']
export type Step = Schemas['ReadGuideStepLine']
export type Sample = Schemas['SampleDecisionSample']
export type Stop = Schemas['ReadGuideLackLine'] & { /** Number of its step, from 1. */ step: number }

/** The gaps that would block the first case, in the order of the steps: people cannot be imported before their bureau. */
export function stopsOf(guide: Guide): Stop[] {
  const stageIndex = (stop: Stop) => guide.trial.findIndex(one => one.stage === stop.stops)
  return guide.steps.flatMap((step, at) => step.lacks.filter(lack => lack.stops).map(lack => ({ ...lack, step: at + 1 })))
    .sort((one, other) => one.step - other.step || stageIndex(one) - stageIndex(other))
}

/** Whether there are blocking gaps, and all of them block only cases about an exceedance. */
export const stopOnlyExceedances = (stops: readonly { path: string }[]) => stops.length > 0 && stops.every(stop => stop.path === '/rules/needed')

/** The gaps that block only cases with a hearing, a legal review or a 集体讨论. */
export const largeOf = (guide: Guide): Stop[] =>
  guide.steps.flatMap((step, at) => step.lacks.filter(lack => lack.stopsLarge).map(lack => ({ ...lack, step: at + 1 })))

/** The text that tells the reader who is responsible. */
export const whoOf = ({ mine, who }: { mine: boolean, who: readonly string[] }) => (mine ? '由您办理' : who.join('、') || '暂无人员')

/** Splits a text of the sample into pieces; a placeholder for a missing detail gets the address of its field. */
export function piecesOf(text: string, holes: Sample['holes']): { text: string, path?: string }[] {
  return text.split(/(【[^【】]+】)/).filter(Boolean).map(piece => {
    const hole = holes.find(one => `【${one.word}】` === piece)
    return hole ? { text: hole.word, path: hole.path } : { text: piece }
  })
}
