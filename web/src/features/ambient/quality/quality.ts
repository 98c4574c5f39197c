import type { Answer } from '@/api/served'
import { words } from '@/api/words'
import { dayText, minuteText, numberText, type Instant } from '@/ui/format'

export type AirNow = Answer<'/api/air/now'>
export type AirPlace = AirNow['air']['area']
export type AirYear = Answer<'/api/air/year'>
export type Grade = AirNow['grades'][number]
export type Section = Answer<'/api/water/now'>['sections'][number]['now']
export type WaterVerdict = NonNullable<Section['month']>

/** A grade's colour from the standard as the background, with black or white text, whichever has more contrast. */
export function paint(grade?: Grade | null) {
  if (!grade) return { background: '#e9edeb', color: '#55605b' }
  const [red, green, blue] = [1, 3, 5].map(at => (parseInt(grade.colour.slice(at, at + 2), 16) / 255) ** 2.2) as [number, number, number]
  return { background: grade.colour, color: 0.2126 * red + 0.7152 * green + 0.0722 * blue > 0.18 ? '#000000' : '#ffffff' }
}

/** 11月21日 14时: an hour is named by its end. */
export const hourText = (until: Instant) => `${dayText(until)} ${Number(minuteText(until).slice(11, 13))}时`

/** Formats a number. A missing value is shown as a dash, not as zero. */
export const figure = (value: number | null | undefined, digits?: number) =>
  (value === null || value === undefined ? '—' : digits === undefined ? numberText(value, 6) : value.toFixed(digits))

export const airWord = ({ now }: AirPlace) => now?.air.grade?.name ?? (now ? '数据不全' : '暂无数据')

/** Ⅲ for Ⅲ类, where there is little room. */
export const shortClass = (grade: Grade) => grade.name.replace('类', '')

export const riverText = ({ basis, polluting }: NonNullable<Section['riverMonth']>) => (polluting ? `${basis}；${polluting}` : basis)

export function waterText({ grade, quality, deciding, polluting }: WaterVerdict) {
  const why = polluting ? `，主要污染指标：${polluting}` : deciding.length ? `，定类因子：${deciding.join('、')}` : ''
  return `${grade.name}（${quality}）${why}`
}

/** Why a site is excluded from its city's figure; undefined if it is included. */
export function purposeNote({ department, purpose }: { department: string | null, purpose?: keyof typeof words.SitePurpose | null }) {
  if (department) return `${department}部门，不计入地区`
  if (!purpose || purpose === 'city') return undefined
  return words.SitePurpose[purpose].word + (purpose === 'county' || purpose === 'none' ? '' : '，不计入地区')
}
