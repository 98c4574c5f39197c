import type { Component } from 'vue'
import { forms, type AskedField } from '@/api/forms'
import type { DraftOf } from './assistant/useAssistant'
import { today } from './format'

/** The fields of what is sent to a path, as the server describes them; undefined where the page has a form of its own. */
export function fieldsOf(path: string): readonly AskedField[] | undefined {
  const parts = path.split('/')
  return Object.entries(forms).find(([known]) => {
    const template = known.split('/')
    return template.length === parts.length && template.every((part, at) => part === '{}' || part === parts[at])
  })?.[1]
}

/** Whether an action on the entity at this address asks for ticks. */
export const isTicked = (thing: string) => Object.entries(forms).some(([known, fields]) =>
  known.startsWith(`${thing.replace(/[^/]+$/, '{}')}/`) && fields.some(field => field.kind === 'ticks'))

/** What a form holds: by field, nothing where a person gave nothing. */
export type FormValues = Record<string, unknown>

/** A field with what only the page knows of it. */
export interface ShownField extends AskedField {
  /** By the word that is sent. */
  choices?: Readonly<Record<string, string>>
  offers?: readonly string[]
  /** It is asked only while this holds of what is entered. */
  when?: (filled: FormValues) => boolean
  /** The assistant can draft it. */
  draft?: DraftOf
  /** A control of the page: it takes `id` and `v-model`, and the props that `takes` gives. `fault` says what its value still lacks. */
  control?: { is: Component, takes?: (filled: FormValues) => object, fault?: (filled: FormValues) => string | undefined }
  /** Of ticks: `<id of the thing>/<name of the act>`, where the path of the form does not end so. */
  ticksOf?: string
}

/** Where the form of one reader differs from what the server describes for all: by field, `null` for one that is not his. */
export type FieldOverrides = Readonly<Record<string, Partial<ShownField> | null>>

/** A form: where it is sent, and what the page knows beyond the server's description. */
export interface FormOptions {
  /** Where it is sent, e.g. `/api/passes`. */
  path: string
  /** What sending will do, said beside the button. */
  next?: string
  /** What has to be known to answer, above the fields. */
  about?: readonly (readonly [label: string, text: string])[]
  /** What stands in the fields at first. */
  given?: FormValues
  fit?: FieldOverrides
  /** The fields, where they are not those of the path. */
  own?: readonly ShownField[]
  /** Further fields that the request does not have. They are not sent, but `more` reads them. */
  adds?: readonly ShownField[]
  /** The fields that come first, in this order. */
  order?: readonly string[]
  /** What is sent besides, or in place of, what was entered. */
  more?: (entered: FormValues) => FormValues
  /** `previewPath` of the action: its papers are read beside the form. */
  preview?: string | null
  /** A control needs more room than a small dialog has. */
  wide?: boolean
  /** Sends it, where that is more than one call. */
  send?: (body: FormValues, filled: FormValues) => Promise<unknown>
}

/** A field that the server does not describe. */
export const ownField = (key: string, label: string, kind: AskedField['kind'], more: Partial<ShownField> = {}): ShownField =>
  ({ key, label, kind, required: true, most: 500, hint: '', example: '', ...more })

/** The form of an action that takes only a reason. */
export const reasonFor = (word: string) => [ownField('reason', word.endsWith('理由') ? '理由' : `${word}的理由`, 'long', { most: 8000 })]

export const overrideFields = (fields: readonly AskedField[], fit: FieldOverrides = {}): ShownField[] =>
  fields.filter(field => fit[field.key] !== null).map(field => ({ ...field, ...fit[field.key] }))

/** All fields of a form, in their order. */
export function fieldsIn({ path, own, fit, adds = [], order = [] }: FormOptions): ShownField[] {
  const place = ({ key }: ShownField) => [...order, key].indexOf(key)
  return [...overrideFields(own ?? fieldsOf(path) ?? [], fit), ...adds].sort((one, other) => place(one) - place(other))
}

/** Those that are asked with what is entered so far. */
export const shownOf = (fields: readonly ShownField[], filled: FormValues) => fields.filter(field => field.when?.(filled) !== false)

const blankOf = (kind: AskedField['kind']) =>
  (['text', 'long'].includes(kind) ? '' : ['flag', 'tick'].includes(kind) ? false : ['file', 'files', 'several', 'ticks', 'rows'].includes(kind) ? [] : null)

/** An empty form. A day or number that nobody gave is null, not ''. */
export const blank = (fields: readonly AskedField[], given: FormValues = {}): FormValues =>
  ({ ...given, ...Object.fromEntries(fields.map(({ key, kind }) => [key, given[key] ?? blankOf(kind)])) })

/** Whether the server would refuse this day, as far as the field alone says. */
export const isOutOfBounds = ({ past, daysAhead }: Pick<AskedField, 'past' | 'daysAhead'>, day: string) =>
  (past ? day > today() : daysAhead !== undefined && (day < today() || day > today(daysAhead)))

const isEmpty = (value: unknown) => (typeof value === 'string' ? !value.trim() : Array.isArray(value) ? !value.length : value === null || value === undefined)

function faultOf({ key, label, kind, required, picks, control }: ShownField, filled: FormValues) {
  if (kind === 'tick') return required && !filled[key] ? `请勾选“${label}”。` : undefined
  if (!required || !isEmpty(filled[key])) return control?.fault?.(filled)
  const chosen = picks === 'colleagueId' || ['choice', 'radio', 'several', 'firm', 'county', 'day', 'moment'].includes(kind)
  return `${kind === 'file' || kind === 'files' ? '请上传' : chosen ? '请选择' : '请填写'}${label}。`
}

/** Required fields that nobody filled in, and what the controls of the page lack. */
export const validateFields = (fields: readonly ShownField[], filled: FormValues): Record<string, string[]> =>
  Object.fromEntries(shownOf(fields, filled).flatMap(field => {
    const fault = faultOf(field, filled)
    return fault ? [[field.key, [fault]]] : []
  }))

/** As it is sent: what is not asked, or optional and empty, is left out, so that the server takes its own value; a file by its id. */
export const toSend = (fields: readonly ShownField[], filled: FormValues): FormValues =>
  Object.fromEntries(fields.flatMap(({ key, kind, required, empty, when }) => {
    if (when?.(filled) === false || (!required && isEmpty(filled[key]))) return empty === undefined ? [] : [[key, empty]]
    const ids = () => (filled[key] as { id: string }[]).map(file => file.id)
    return [[key, kind === 'files' ? ids() : kind === 'file' ? ids()[0] : filled[key]]]
  }))

/** The body of a form that holds this. */
export function bodyOf(asking: FormOptions, filled: FormValues): FormValues {
  const entered = toSend(fieldsIn(asking), filled)
  return { ...Object.fromEntries(Object.entries(entered).filter(([key]) => !asking.adds?.some(field => field.key === key))), ...asking.more?.(entered) }
}
