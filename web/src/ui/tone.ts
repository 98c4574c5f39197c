/** The few meanings a colour may have. Always shown together with its word. */
export type Tone = 'plain' | 'accent' | 'good' | 'near' | 'bad' | 'paused' | 'blue' | 'orange'

/** A state as people read it. */
export interface StateWord { word: string, tone?: Tone }

/** A table of words as the options of a select. */
export const optionsOf = (table: Readonly<Record<string, string | StateWord>> = {}) =>
  Object.entries(table).map(([value, one]) => ({ value, label: typeof one === 'string' ? one : one.word }))
