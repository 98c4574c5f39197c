/** The few meanings a colour may have. Always shown together with its word. */
export type Tone = 'plain' | 'accent' | 'good' | 'near' | 'bad' | 'paused' | 'blue' | 'orange'

/** A state as people read it. */
export interface StateWord { word: string, tone?: Tone }

type Words = Readonly<Record<string, string | StateWord>>

/** The options of a select or of radio buttons, from a table of words or from values that are their own labels. */
export const optionsOf = (from: Words | readonly (string | number)[] = []) => (Array.isArray(from)
  ? from.map((value: string | number) => ({ value, label: String(value) }))
  : Object.entries(from as Words).map(([value, one]) => ({ value, label: typeof one === 'string' ? one : one.word })))
