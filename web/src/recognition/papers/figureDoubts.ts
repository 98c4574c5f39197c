// Recognition is often sure of a wrong figure, so most doubts come from rules. The model's own hesitation is only the last of them.
import type { Doubt } from '../confirm/proposal'
import { compact } from './fields'
import { toNumber } from './figures'

/** What the report and the register say about a figure's factor. */
export interface FigureFacts {
  factor: string
  read: string
  value: string
  detectionLimit?: string
  /** The upper limit, in the figure's unit. */
  limit?: number
  /** The factor's results for other samples. */
  others: string[]
  /** The report writes results below the detection limit with an L. */
  usesL: boolean
  isUnclear?: boolean
  /** For a mean, the results that it sums up. */
  meanOf?: string[]
}

function doubtLetterL({ value, detectionLimit, others, usesL }: FigureFacts): Doubt | undefined {
  const start = /^(\d+(?:\.\d+)?)1$/.exec(value)?.[1]
  if (!start) return undefined
  const choices = [`${start}L`, value]
  if (detectionLimit) return +detectionLimit === +start ? { reason: `末位可能是字母 L：前几位与检出限 ${detectionLimit} 相同。`, choices } : undefined
  const isLikely = others.includes(`${start}L`) || (usesL && /^0\.0+\d$/.test(start))
  return isLikely ? { reason: '末位可能是字母 L，表示低于检出限。', choices } : undefined
}

function doubtDecimalPoint({ factor, value, detectionLimit, limit, others }: FigureFacts): Doubt | undefined {
  const [, sign, digits, mark] = /^(<?)(\d{2,})(L?)$/.exec(value) ?? []
  if (!digits) return undefined
  const withPoint = (at: number) => `${sign}${digits.slice(0, at)}.${digits.slice(at)}${mark}`
  if (digits.startsWith('0')) return { reason: '可能漏识小数点：数值以 0 开头。', choices: [withPoint(1)] }
  const reason = /^pH/i.test(factor) && +digits > 14 ? 'pH 不会大于 14'
    : others.some(other => other.includes('.')) && others.every(other => !(toNumber(other) * 4 > +digits)) ? '同一项目的其他结果明显偏小'
      : limit && +digits >= 5 * limit ? `数值达到限值 ${limit} 的 5 倍以上`
        : toNumber(detectionLimit) < 0.1 && digits.length <= 3 ? `检出限为 ${detectionLimit}，结果却为整数` : ''
  const choices = [digits.length - 1, digits.length - 2].filter(at => at > 0).map(withPoint)
  return reason ? { reason: `可能漏识小数点：${reason}。`, choices: [...choices, value] } : undefined
}

function doubtPower({ value }: FigureFacts): Doubt | undefined {
  const [, base, power, mark] = /^(.*×10)(?:\^-?(\d+))?(L?)$/.exec(value) ?? []
  if (!base) return undefined
  if (!power) return { reason: '未识别出 10 的指数，请按 2.4×10^3 的格式填写。', choices: [] }
  return { reason: '指数字号小，数字和负号容易识别错误。', choices: [`${base}^${power}${mark}`, `${base}^-${power}${mark}`] }
}

function doubtComma({ read, value }: FigureFacts): Doubt | undefined {
  const [, whole, rest] = /^([1-9]\d*),(\d{3})$/.exec(compact(read)) ?? []
  return whole ? { reason: '逗号可能是小数点。', choices: [`${whole}.${rest}`, value] } : undefined
}

function doubtMean({ value, meanOf = [] }: FigureFacts): Doubt | undefined {
  if (meanOf.length < 2 || [value, ...meanOf].some(each => !/^[\d.]+$/.test(each))) return undefined
  const [least, most] = [Math.min(...meanOf.map(Number)), Math.max(...meanOf.map(Number))]
  return +value < least || +value > most ? { reason: `均值不在各次结果（${least}～${most}）之间。`, choices: [value] } : undefined
}

const doubtPrint = ({ value, isUnclear }: FigureFacts) => (isUnclear ? { reason: '字迹不清或被印章遮挡，请对照原件。', choices: [value] } : undefined)

export const doubtFigure = (facts: FigureFacts): Doubt | undefined =>
  doubtPower(facts) ?? doubtComma(facts) ?? doubtLetterL(facts) ?? doubtDecimalPoint(facts) ?? doubtMean(facts) ?? doubtPrint(facts)
