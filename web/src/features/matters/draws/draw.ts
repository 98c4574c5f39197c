import { sha256 } from '@/features/platform/verify/merkle'

/** An object that was drawn, with the numbers of its inspectors. */
export interface Drawn { class: string, id: string, inspectors: string[] }

/** The file that is published after the last visit, as `docs/rules/matters/draws.md` describes it. */
export interface DrawText { pool: string, poolDigest: string, secretDigest: string, secret: string, value: string, picks: Drawn[], substitutes: Substitute[] }

/** A substitution made after the draw. Without `leaving` an object is replaced; an empty `leaving` means that a vacant place in a crew is filled. */
export interface Substitute { id: string, cause: string, coming: string, leaving?: string, passed: string[] }

const toBytes = (text: string) => new TextEncoder().encode(text)
export const hex = (data: Uint8Array) => Array.from(data, byte => byte.toString(16).padStart(2, '0')).join('')
const fromHex = (text: string) => Uint8Array.from(text.match(/../g) ?? [], pair => parseInt(pair, 16))
const parseRows = (text: string) => text.split('\n').filter(line => line).map(line => line.split('\t'))
const splitNumbers = (field = '') => field.split(',').filter(number => number)

export function readDraw(text: string): DrawText {
  const end = text.indexOf('\nresult\t') + 1
  const rows = parseRows(text.slice(end))
  const field = (name: string, at = 1) => rows.find(row => row[0] === name)?.[at] ?? ''
  return {
    pool: text.slice(0, end), poolDigest: field('result'), secretDigest: field('result', 2), secret: field('secret'), value: field('value'),
    picks: rows.filter(row => row[0] === 'pick').map(([, of = '', id = '', team]) => ({ class: of, id, inspectors: splitNumbers(team) })),
    substitutes: rows.filter(row => row[0]?.startsWith('substitute-'))
      .map(([, id = '', cause = '', coming = '', leaving, passed]) => ({ id, cause, coming, leaving, passed: splitNumbers(passed) })),
  }
}

/** Prefixes a field with its length in four bytes. */
function field(data: Uint8Array): Uint8Array {
  const prefixed = new Uint8Array(4 + data.length)
  new DataView(prefixed.buffer).setUint32(0, data.length)
  prefixed.set(data, 4)
  return prefixed
}

/** A stream of random numbers determined only by a seed and a name. */
class Chance {
  private readonly name: Uint8Array
  private blocks = 0n
  private left: bigint[] = []

  constructor(private readonly key: CryptoKey, name: string) { this.name = field(toBytes(name)) }

  private async next(): Promise<bigint> {
    if (!this.left.length) {
      const message = new Uint8Array(this.name.length + 8)
      message.set(this.name)
      new DataView(message.buffer).setBigUint64(this.name.length, this.blocks++)
      const block = new DataView(await crypto.subtle.sign('HMAC', this.key, message))
      this.left = [0, 8, 16, 24].map(at => block.getBigUint64(at))
    }
    return this.left.shift()!
  }

  private async below(limit: number): Promise<number> {
    const [all, bound] = [1n << 64n, BigInt(limit)]
    for (;;) {
      const number = await this.next()
      if (number < all - all % bound) return Number(number % bound)
    }
  }

  async take<T>(from: readonly T[], count: number): Promise<T[]> {
    const items = [...from]
    for (let at = 0; at < count; at++) {
      const other = at + await this.below(items.length - at);
      [items[at], items[other]] = [items[other]!, items[at]!]
    }
    return items.slice(0, count)
  }
}

async function preparePool(pool: string, secret: string, value: string) {
  const rows = parseRows(pool)
  const all = (kind: string) => rows.filter(row => row[0] === kind)
  const [, plan = '', team = '0', maxVisits = '0'] = all('plan')[0] ?? []
  const seed = await sha256(...[toBytes('qj-draw-v1'), fromHex(secret), toBytes(value), await sha256(toBytes(pool)), toBytes(plan)].map(field))
  const key = await crypto.subtle.importKey('raw', seed, { name: 'HMAC', hash: 'SHA-256' }, false, ['sign'])
  return { all, key, team, most: maxVisits }
}

/** Recomputes the draw in the browser from the lists, the secret and the public value. */
export async function draw(pool: string, secret: string, value: string): Promise<Drawn[]> {
  const { all, key, team, most: maxVisits } = await preparePool(pool, secret, value)
  const pickedRows: string[][] = []
  for (const [, of, count] of all('class'))
    pickedRows.push(...await new Chance(key, `class ${of}`).take(all('object').filter(row => row[1] === of), Number(count)))

  const inspectors = all('inspector').map(([, number = '', areas]) => ({ number, areas: new Set(splitNumbers(areas)), visits: 0 }))
  const excludedPairs = new Set(all('apart').map(([, id, who]) => `${id} ${who}`))
  const chance = new Chance(key, 'inspectors')
  const drawn: Drawn[] = []
  for (const [, of = '', id = '', area = ''] of pickedRows) {
    const free = inspectors.filter(one => one.areas.has(area) && one.visits < Number(maxVisits) && !excludedPairs.has(`${id} ${one.number}`))
    const crew = free.length < Number(team) ? [] : await chance.take(free, Number(team))
    for (const one of crew) one.visits++
    drawn.push({ class: of, id, inspectors: crew.map(one => one.number) })
  }
  for (const [, code, of, partnerNumbers] of all('partner')) {
    const [stream, people] = [new Chance(key, `partner ${code}`), splitNumbers(partnerNumbers)]
    for (const one of drawn) if (one.class === of) one.inspectors.push(...await stream.take(people, Math.min(Number(team), people.length)))
  }
  return drawn
}

/** Checks that each substitute object is the next of its class, and that each substitute inspector is the next on the reserve list. */
async function verifySubstitutes(file: DrawText, value: string, drawn: Drawn[]) {
  const { all, key, team } = await preparePool(file.pool, file.secret, value)
  const [objects, inspectors] = [all('object'), all('inspector')]
  const excludedPairs = new Set(all('apart').map(([, id, who]) => `${id} ${who}`))
  const crews = new Map(drawn.map(one => [one.id, [...one.inspectors]]))
  const drawnCounts = new Map(all('class').map(([, of, count]) => [of, Number(count)]))
  const matches = { objects: [] as boolean[], crews: true }
  for (const one of file.substitutes) {
    const [, of = '', , area = ''] = objects.find(row => row[2] === one.id) ?? []
    const crew = crews.get(one.id)
    if (one.leaving === undefined) {
      const [same, count] = [objects.filter(row => row[1] === of), (drawnCounts.get(of) ?? 0) + 1]
      const next = count > same.length ? undefined : (await new Chance(key, `class ${of}`).take(same, count))[count - 1]
      matches.objects.push(crew !== undefined && next?.[2] === one.coming)
      drawnCounts.set(of, count)
      crews.delete(one.id)
      crews.set(one.coming, [])
      continue
    }
    const eligibleNumbers = inspectors.filter(([, number, areas]) => splitNumbers(areas).includes(area) && !excludedPairs.has(`${one.id} ${number}`)).map(row =>
      row[1]!)
    const order = await new Chance(key, `reserve ${one.id}`).take(eligibleNumbers, eligibleNumbers.length)
    const next = order.find(number => !crew?.includes(number) && !one.passed.some(passed => passed.startsWith(`${number}:`)))
    const free = one.leaving ? crew?.includes(one.leaving) : crew && crew.filter(number => order.includes(number)).length < Number(team)
    if (!free || next !== one.coming) matches.crews = false
    crews.set(one.id, [...crew?.filter(number => number !== one.leaving) ?? [], one.coming])
  }
  return matches
}

/** The result of recomputing a draw: whether the lists and the secret match the published digests, which objects came out in the same position (substitutes
 * last), and whether the substitute inspectors are correct. */
export interface Compared { pool: boolean, secret: boolean, same: boolean[], crews: boolean }

export async function compare(file: DrawText, value = file.value): Promise<Compared> {
  const redrawnPicks = await draw(file.pool, file.secret, value)
  const substituteChecks = await verifySubstitutes(file, value, redrawnPicks)
  return {
    pool: hex(await sha256(toBytes(file.pool))) === file.poolDigest,
    secret: hex(await sha256(fromHex(file.secret))) === file.secretDigest,
    same: [...file.picks.map((pick, at) => JSON.stringify(pick) === JSON.stringify(redrawnPicks[at])), ...substituteChecks.objects],
    crews: substituteChecks.crews,
  }
}
