/** A decimal number as a fraction, so that 0.1 + 0.2 is 0.3 and a half is a half. The denominator is above nought. */
export type Exact = readonly [numerator: bigint, denominator: bigint]

export type Typed = string | number

/** Formats a number without an exponent, however small it is. */
const toDecimalText = (value: number) => value && Math.abs(value) < 1e-6 ? value.toFixed(20).replace(/\.?0+$/, '') : String(value)

/** Parses a non-negative number as people type it, including full-width digits; undefined for anything else. */
export function exact(typed: Typed): Exact | undefined {
  const text = typeof typed === 'number' ? toDecimalText(typed) : typed
  const [, whole = '', part = ''] = /^(\d{0,15})(?:[.。](\d{0,24}))?$/.exec(text.normalize('NFKC').trim()) ?? []
  return whole || part ? [BigInt(whole + part), 10n ** BigInt(part.length)] : undefined
}

export const minus = ([a, b]: Exact, [c, d]: Exact): Exact => [a * d - c * b, b * d]
export const times = ([a, b]: Exact, [c, d]: Exact): Exact => [a * c, b * d]
/** The divisor must be above nought. */
export const over = ([a, b]: Exact, [c, d]: Exact): Exact => [a * d, b * c]
export const above = (one: Exact, other: Exact) => minus(one, other)[0] > 0n

/** Rounded half to even (GB/T 8170). */
export function rounded([numerator, denominator]: Exact, places: number): number {
  const scaled = (numerator < 0n ? -numerator : numerator) * 10n ** BigInt(places)
  const [low, twiceRest] = [scaled / denominator, 2n * (scaled % denominator)]
  const digits = twiceRest > denominator || (twiceRest === denominator && low % 2n === 1n) ? low + 1n : low
  return Number(`${numerator < 0n ? -digits : digits}e-${places}`)
}

export const shown = (value: Exact, places = 12) => toDecimalText(rounded(value, places))
