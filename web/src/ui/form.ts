import type { InjectionKey, Ref } from 'vue'

/** Faults by field, shared by a form with its fields. */
export type FieldErrors = Readonly<Record<string, readonly string[]>>

export interface FormTie {
  errors: Readonly<Ref<FieldErrors>>
  /** Each field registers its label, so that the error list on top can name the field in Chinese. */
  name: (field: string, label: string, id: string) => void
}

export const formTie: InjectionKey<FormTie> = Symbol('form')
