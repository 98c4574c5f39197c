import { halfWidth } from '@/ui/format'

/** Without 0, O, 1, I and L. Their number is prime, so the check character finds every wrong sign and every two that changed places. */
const signs = '23456789ABCDEFGHJKMNPQRSTUVWXYZ'
const length = 10

const checkOf = (body: string) => signs[[...body].reduce((sum, sign, at) => sum + signs.indexOf(sign) * (at + 2), 0) % signs.length]!

/** Nine random signs and their check character. */
export function newBottle() {
  const body = [...crypto.getRandomValues(new Uint32Array(length - 1))].map(random => signs[random % signs.length]).join('')
  return body + checkOf(body)
}

/** The code as the server keeps it, from a whole label or from its letters. */
export const bottleOf = (typed: string) => halfWidth(typed).replace(/[-\u2010-\u2014]/g, '').replace(/^QJ:B:/, '')

/** Whether a code looks like one of this program's but is not. A bureau's own codes, which are of other lengths or hold 0 or 1, are not doubted. */
export const isMistyped = (code: string) =>
  code.length === length && [...code].every(sign => signs.includes(sign)) && checkOf(code.slice(0, -1)) !== code.slice(-1)

export interface Label { code: string, title: string, lines: string[] }

/** Labels on one sheet. */
export const onSheet = 21

export const bottleLabel = (bottle: string): Label =>
  ({ code: `QJ:B:${bottle}`, title: `${bottle.slice(0, 5)}-${bottle.slice(5)}`, lines: ['点位：', '项目：', '时间：'] })

/** The number must hold no colon; the name, which stands last, may. */
export const instrumentLabel = (number: string, until: string, name: string): Label =>
  ({ code: `QJ:E:${number}:${until}:${name}`, title: number, lines: [name, '检定有效期至', until] })
