/** One line of a plot. Times are Unix ms; a null value leaves a hole, whose word says why. */
export interface PlotLine {
  key: string
  name: string
  colour: string
  points: readonly (readonly [at: number, value: number | null, word?: string])[]
  /** Milliseconds between two values. */
  step: number
  /** The limit; the area of the line above it is filled. */
  limit?: number
  /** Calculated by the program, not sent. */
  made?: boolean
}

/** One factor on the common time axis. */
export interface Plot {
  key: string
  title: string
  unit: string
  /** Shown after the unit: which kind of value is plotted. */
  note?: string
  lines: readonly PlotLine[]
  limits: readonly { value: number, label: string }[]
  fromZero: boolean
}

/** The periods of one outlet whose values do not count. */
export interface Lane { key: string, name: string, marks: readonly LaneMark[] }
export interface LaneMark { from: number, until: number, kind: 'missing' | 'invalid' | 'stopped' | 'before' | 'mark-band', word: string }

/** Colours of series, in this order. */
export const lineColours = ['#1f6f5c', '#2f6fb7', '#b5651d', '#7a5ba8', '#4c8c9b', '#8a8f3c'] as const
export const colourOf = (at: number) => lineColours[at % lineColours.length]!
