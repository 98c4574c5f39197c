import 'fake-indexeddb/auto'
import { mount } from '@vue/test-utils'
import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { heard, now } from '../link/clock'
import { online } from '../link/link'
import { base64, keyOf, newId } from '../vault/seal'
import { store, type NotebookRow } from '../vault/store'
import { phone, setUp, vault } from '../vault/vault'
import { letters, put, send, sendAgain, type Letter } from './letters'
import { sendNow } from './outbox'
import RefusedLetters from './RefusedLetters.vue'

vi.mock('../vault/locks', () => ({ byPin: () => keyOf(new Uint8Array(32)) }))

/** By the end of a path: the status with which the server answers, where 0 is no answer. */
let failing: Record<string, number>
let taken: string[]
const soon = (check: () => unknown) => vi.waitFor(check, 4000)

async function answer(request: Request | string) {
  const [path, body] = typeof request === 'string' ? [request, ''] : [new URL(request.url).pathname, await request.text()]
  const status = body.includes('WRONG') ? 422 : failing[path.split('/').pop()!]
  if (status === 0) throw new TypeError('Failed to fetch')
  if (status) return Response.json({ title: `原因${status}` }, { status })
  taken.push(path.split('/').pop()!)
  return Response.json({ now: new Date(now()).toISOString(), tasks: [], trips: [], messages: [], outside: 0, have: 1, confirmed: {} })
}

const posted = () => ({ id: newId(), at: now() })
const order = () => ({ ...posted(), kind: 'served', about: 'order', word: '责令改正', receipt: { at: '2027-01-05T01:00:00Z' }, order: {} }) as Letter
const handover = (bottle = 'B1'): Letter => ({ ...posted(), kind: 'handover', bottle, to: '司机', note: '' })
const message = (): Letter => ({ ...posted(), kind: 'text', taskId: 'task', text: '已到厂门口' })
const track = (): Letter =>
  ({ ...posted(), kind: 'track', taskId: 'task', points: [{ longitude: 110, latitude: 33, accuracy: 5, at: now(), resumed: false }] })

async function aMinuteLater() {
  failing = {}
  heard(now() + 61_000, Date.now())
  await send()
}

beforeAll(async () => {
  const rsa = { name: 'RSA-OAEP', modulusLength: 2048, publicExponent: new Uint8Array([1, 0, 1]), hash: 'SHA-256' }
  const house = await crypto.subtle.generateKey(rsa, true, ['encrypt', 'decrypt'])
  phone.value = { id: 'phone', personId: 'wang', sealingKey: base64(await crypto.subtle.exportKey('spki', house.publicKey)) } as typeof phone.value
  await setUp('pin')
})
beforeEach(async () => {
  [failing, taken] = [{}, []]
  vi.stubGlobal('fetch', answer)
  await letters.change(() => [])
  online.value = true
})
afterEach(() => { online.value = false })

it.each([400, 403, 409, 413, 422, 423, 500, 503, 507])('sends what waits behind an order that got %i, shows why, and sends the order later', async status => {
  failing['site-orders'] = status
  await put(order(), handover())
  await send()
  expect(taken).toContain('handovers')
  expect(letters.now.value).toMatchObject([{ kind: 'served' }])
  expect(mount(RefusedLetters).text()).toContain(`原因${status}`)

  await aMinuteLater()
  expect(letters.now.value).toEqual([])
})

it('keeps the order of the queue while the line is down, and passes a letter that never gets an answer', async () => {
  failing['site-orders'] = 0
  await put(order(), handover())
  for (let round = 0; round < 3; round++) await send()
  expect(letters.now.value.map(one => one.refused)).toEqual([undefined, undefined])
  await send()
  expect(letters.now.value).toMatchObject([{ kind: 'served' }])
})

it.each([422, 503])('keeps the points of a track that got %i', async status => {
  failing.track = status
  await put(track(), track())
  await send()
  expect(mount(RefusedLetters).text()).toContain('2 个位置')
  await aMinuteLater()
  expect(taken.filter(one => one === 'track')).toHaveLength(2)
})

it('sends a message again by itself after a temporary failure, and a refused one only when the officer asks', async () => {
  const [held, refused] = [message(), message()]
  for (const [letter, status] of [[held, 503], [refused, 422]] as const) {
    failing.messages = status
    await put(letter)
    await send()
  }
  await aMinuteLater()
  expect(letters.now.value).toMatchObject([{ id: refused.id }])
  await sendAgain(refused.id)
  expect(letters.now.value).toEqual([])
})

it('lets the officer correct a refused handover', async () => {
  await put(handover('WRONG'))
  await send()
  const page = mount(RefusedLetters)
  await page.findAll('button').find(one => one.text() === '更正')!.trigger('click')
  await page.find('input').setValue('B-2')
  await page.find('form').trigger('submit')
  await soon(() => expect(letters.now.value).toEqual([]))
  expect(taken).toContain('handovers')
})

it.each([409, 500, 502, 504, 0])('sends the notebook behind one that got %i, and shows why', async status => {
  const [first, second, vaultId] = [`first${status}`, `second${status}`, vault.value!.id]
  failing[first] = status
  await store.notebooks.clear()
  await store.notebooks.bulkPut([first, second].map((id, begunAt) => ({ id, count: 1, head: 'head', vaultId, begunAt }) as NotebookRow))
  await soon(async () => {
    await sendNow()
    const refused = expect.stringContaining(status ? `原因${status}` : '') as string
    expect(await store.notebooks.bulkGet([first, second])).toMatchObject([{ refused, temporary: true }, { standing: { have: 1 } }])
  })
})
