import type { Schemas } from '@/api/served'
import { numberText, shortText } from '@/ui/format'

export type ForecastRow = Schemas['ListForecastsRow']
export type ForecastDay = Schemas['ForecastDay']
export type ForecastState = Schemas['ForecastState']
export type Wording = Schemas['ForecastWording']
export type OfficialArea = Schemas['OfficialOutlookArea']

export const leadWords = ['当天', '次日', '第三天']

export const gradesText = ({ best, worst }: Wording) => (best.level === worst.level ? best.name : `${best.name.replace('污染', '')}至${worst.name}`)

/** 80～110; empty where only grades were forecast. */
export const indexText = ({ low, high }: Wording) => (low === high ? String(low ?? '') : `${low}～${high}`)

/** Omits the time at midnight, which is only the default when a table gives just the day of issue. */
export const issuedText = (at: string) => shortText(at).replace(/ 0?0:00$/, '')

/** Black or white text, whichever is readable on a grade's statutory colour. */
export function inkOn(colour: string): string {
  const [red, green, blue] = [1, 3, 5].map(at => (Number.parseInt(colour.slice(at, at + 2), 16) / 255) ** 2.2)
  return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue! > 0.18 ? '#000000' : '#ffffff'
}

/** AQI 62～110, or Ⅱ类～Ⅲ类; empty where the band stays in one class of water. */
export function rangeText({ best, worst }: ForecastDay): string {
  if (!best || !worst) return ''
  if (best.index !== null) return `AQI ${best.index}～${worst.index}`
  return best.grade.level === worst.grade.level ? '' : `${best.grade.name}～${worst.grade.name}`
}

export const valueText = (value: number | null | undefined, decimals: number, none = '无') =>
  (value === null || value === undefined ? none : numberText(value, decimals))
