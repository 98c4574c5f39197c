import type { Component, InjectionKey } from 'vue'
import type { FormOptions } from '@/ui/formOptions'
import type { CaseFileView } from './case'

/** What the page knows of the form of an action, beyond what the server describes. */
export type Known = Partial<FormOptions>

/** What a neighbouring feature adds to the page of a case, as the default export of its `onCase.ts`. */
export interface OnCase {
  /** Actions on the case that begin a sub-procedure: offered with the sub-procedures, not among the next steps. */
  begins?: readonly string[]
  /** Those of them that the case itself calls for once they can be taken: then among the next steps too. */
  prompts?: readonly string[]
  /** Actions on the case that are rarely taken: offered as links. */
  aside?: readonly string[]
  /** What the file adds to the generated forms, by act. */
  asks?: Readonly<Record<string, (file: CaseFileView) => Known>>
  /** Forms of actions that `[FormField]` cannot describe, by action. Each takes `file` and `v-model:open`, and emits `done`. */
  forms?: Readonly<Record<string, Component>>
  /** Lines among the next steps, for what is done elsewhere. Each takes `file`. */
  steps?: readonly Component[]
  /** Actions that open another entity, on whose page the work goes on: each finds that page's address by the id of the case. */
  leads?: Readonly<Record<string, (id: string) => Promise<string | undefined>>>
  /** Cards below the first screen, lowest `order` first. Each takes `file`, says `done`, and draws nothing where it has nothing to say. */
  cards?: readonly { order: number, card: Component }[]
}

/** For cards: brings a part of the page into sight by the id in its address, e.g. `case-papers`; without one, the top. */
export const showPart: InjectionKey<(id?: string) => void> = Symbol('showPart')

const all = Object.values(import.meta.glob<OnCase>('../*/onCase.ts', { eager: true, import: 'default' }))

export const beginning = new Set(all.flatMap(one => one.begins ?? []))
export const prompted = new Set(all.flatMap(one => one.prompts ?? []))
export const rare = all.flatMap(one => one.aside ?? [])
export const ownAsks = new Map(all.flatMap(one => Object.entries(one.asks ?? {})))
export const ownForms = new Map(all.flatMap(one => Object.entries(one.forms ?? {})))
export const stepLines = all.flatMap(one => one.steps ?? [])
export const leads = new Map(all.flatMap(one => Object.entries(one.leads ?? {})))
export const cards = all.flatMap(one => one.cards ?? []).sort((one, other) => one.order - other.order)
