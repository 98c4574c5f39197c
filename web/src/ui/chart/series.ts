/** One line of a chart. Times are Unix ms; a null value leaves a hole, which a band must name. */
export interface ChartSeries {
  key: string
  name: string
  unit?: string
  /** Time, value, and the flag's word (校准, 维护 …) when the value carries one. */
  points: readonly (readonly [at: number, value: number | null, flag?: string | null])[]
  /** Values put in by rule rather than measured. */
  substituted?: boolean
  /** Values predicted by a model: drawn dashed, without dots. */
  reckoned?: boolean
  /** The band around the line. */
  spread?: readonly (readonly [at: number, low?: number | null, high?: number | null])[]
  /** For values far from zero, such as decibels: the axis shows only the range of the values and limits. */
  farFromNought?: boolean
}

const colours = ['#1f6f5c', '#2f6fb7', '#b5651d', '#7a5ba8', '#4c8c9b', '#8a8f3c']

/** The colour of a chart's line by its place, from 0. */
export const lineColour = (place: number) => colours[place % colours.length]

export interface LimitLine { value: number, label: string }

/** A stretch without usable values, or a mark set by the enterprise. Each shows its word. */
export interface ChartBand {
  from: number
  to: number
  kind: 'missing' | 'invalid' | 'stopped' | 'before' | 'mark'
  /** The mark's own name, shown instead of the usual label. */
  label?: string
}

export const bandWords: Record<ChartBand['kind'], string> = { missing: '缺失', invalid: '无效', stopped: '停产', before: '接入前', mark: '标记' }
