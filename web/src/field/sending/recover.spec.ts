import 'fake-indexeddb/auto'
import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { heard } from '../link/clock'
import { online } from '../link/link'
import { handOver, waiting } from '../samples/handovers'
import { base64, fromBase64, keyOf, textOf, unseal } from '../vault/seal'
import { keep, kept } from '../vault/shelf'
import { store, type FileRow, type NotebookRow } from '../vault/store'
import { stranded } from '../vault/stranded'
import { tries } from '../vault/tries'
import { barred, phone, setUp, stage, unlock, vault } from '../vault/vault'
import { besides } from './besides'
import { letters, send, write } from './letters'
import { sendNow } from './outbox'
import './recover'

vi.mock('../vault/locks', () => ({ byPin: (pin: string) => keyOf(new Uint8Array(32).fill(pin === 'wrong' ? 1 : 0)) }))

type Body = Record<string, string>
const point = { longitude: 110, latitude: 33, accuracy: 5, at: Date.now(), resumed: true }
const given = { bottle: 'B1', to: '司机', note: '', at: Date.now() }
let house: CryptoKeyPair
let taken: [path: string, body: Body][]
let refusals: Record<string, object>
const soon = (check: () => unknown) => vi.waitFor(check, 4000)
const bodies = (ending: string) => taken.filter(([path]) => path.endsWith(ending)).map(([, body]) => body)

async function answer(request: Request) {
  const path = new URL(request.url).pathname
  const body = (path.includes('/parts/') ? {} : JSON.parse(await request.text() || '{}')) as Body
  const refusal = refusals[path.split('/').pop()!]
  if (refusal) return Response.json(refusal, { status: 422 })
  taken.push([path, body])
  if (path.endsWith('/stranded')) {
    const secret = new Uint8Array(await crypto.subtle.decrypt({ name: 'RSA-OAEP' }, house.privateKey, fromBase64(body.key!)))
    expect(textOf(secret.slice(32))).toBe('phone')
    return Response.json({ text: textOf(await unseal(await keyOf(secret.slice(0, 32)), fromBase64(body.sealed!), body.name!)) })
  }
  if (path.endsWith('/files/film')) return Response.json({ have: [], sha256: bodies('/parts/1').length ? 'hash' : null })
  const standing = { state: 'parked', have: 1, confirmed: bodies('/parts/1').length ? { film: 'hash' } : {} }
  return Response.json({ name: '王执法', personId: 'wang', tasks: [], trips: [], outside: 0, ...standing, standing, missing: ['other'], receipt: null })
}

async function loseKey() {
  stage.value = 'locked'
  await setUp('another')
}

beforeAll(async () => {
  house = await crypto.subtle.generateKey({ name: 'RSA-OAEP', modulusLength: 2048, publicExponent: new Uint8Array([1, 0, 1]), hash: 'SHA-256' }, true,
    ['encrypt', 'decrypt'])
  const sealingKey = base64(await crypto.subtle.exportKey('spki', house.publicKey))
  phone.value = { id: 'phone', personId: 'wang', personName: '王执法', sealingKey } as typeof phone.value
})
beforeEach(async () => {
  [taken, refusals] = [[], {}]
  vi.stubGlobal('fetch', answer)
  await store.shelf.clear()
  await store.plain.clear()
  await loseKey()
})
afterEach(() => { online.value = false })

it('sends the points, messages and handovers that waited under a lost key, also when the next is lost too', async () => {
  await write('task', { kind: 'text', text: '已到厂门口' })
  await handOver(given)
  await keep('site.running', { taskId: 'task', since: 0, id: 'stretch', points: [point] })
  await loseKey()
  await loseKey()
  await soon(() => expect(besides.value.map(one => one.word)).toEqual(['原密钥加密的内容']))

  online.value = true

  await soon(async () => { await send(); expect([stranded.value, letters.now.value]).toEqual([[], []]) })
  expect([bodies('/messages'), bodies('/handovers'), bodies('/track')])
    .toMatchObject([[{ text: '已到厂门口' }], [{ bottle: 'B1', to: '司机' }], [{ id: 'stretch', points: [{ longitude: 110 }] }]])
})

async function mistype(times: number) {
  stage.value = 'locked'
  for (let time = 0; time < times; time++) await expect(unlock('wrong')).rejects.toThrow('解锁密码')
}

it('takes no PIN after eight wrong ones in a row, also after a restart, and still sends what waited', async () => {
  await write('task', { kind: 'text', text: '已到厂门口' })
  await mistype(7)
  await unlock('another')
  await mistype(6)
  await expect(unlock('wrong')).rejects.toThrow('还可尝试 1 次')
  await mistype(1)
  expect(barred.value).toBe(true)
  tries.value = 0
  await expect(unlock('another')).rejects.toThrow('已停用')

  await loseKey()
  await unlock('another')
  online.value = true
  await soon(async () => { await send(); expect(bodies('/messages')).toMatchObject([{ text: '已到厂门口' }]) })
  await soon(() => expect([stranded.value, letters.now.value]).toEqual([[], []]))
})

it('never bars a vault that the house could not open', async () => {
  vault.value = { ...vault.value!, forHouse: undefined }
  await mistype(9)
  await unlock('another')
  expect(stage.value).toBe('open')
})

it('keeps and names what nobody can open', async () => {
  await handOver(given)
  await loseKey()
  refusals.stranded = { code: 'stranded-unreadable', title: '打不开' }
  online.value = true
  await soon(() => expect(stranded.value).toMatchObject([{ name: 'site.outbox', key: undefined }]))
})

it('wraps the key of an earlier edition for the house at the next unlocking, and takes over its queue of handovers', async () => {
  await keep('handovers', [{ key: 'earlier', bottle: 'B2', to: '冷库', note: '', at: '2026-12-25T02:00:00.000Z' }])
  vault.value = { ...vault.value!, forHouse: undefined }
  stage.value = 'locked'
  await unlock('another')
  expect(await store.plain.get('vault')).toHaveProperty('forHouse', expect.any(String))
  await soon(async () => expect(await kept('handovers')).toBeUndefined())
  expect(waiting.value).toMatchObject([{ id: 'earlier', bottle: 'B2', at: Date.UTC(2026, 11, 25, 2) }])
})

it('keeps a refused handover with the reason, and sends it under the same key once its record has come', async () => {
  refusals.handovers = { code: 'sample-unknown', title: '不能办理', errors: { bottle: ['还没有这个瓶号'] } }
  await handOver(given)
  const { id } = waiting.value[0]!
  online.value = true
  await soon(() => expect(waiting.value).toMatchObject([{ refused: '还没有这个瓶号' }]))
  refusals = {}
  heard(Date.now() + 61_000, Date.now())
  await soon(async () => { await send(); expect(waiting.value).toEqual([]) })
  expect(bodies('/handovers')).toMatchObject([{ key: id }])
})

it('sends a half-stored file once nobody can finish it, and not before', async () => {
  const about = new Uint8Array([1, 2, 3])
  await store.notebooks.put({ id: 'book', count: 1, head: 'head', closed: false, vaultId: vault.value!.id, begunAt: 0 } as NotebookRow)
  await store.files.put({ id: 'film', notebookId: 'book', medium: 'film', size: 99 << 20, parts: 2, sent: 0, about } satisfies FileRow)
  await store.parts.bulkPut([0, 1].map(index => ({ fileId: 'film', index, sha256: '', sealed: about })))
  online.value = true
  await soon(async () => expect((await store.notebooks.get('book'))?.standing).toBeDefined())
  await sendNow()
  expect(bodies('/remnant')).toEqual([])

  await loseKey()

  await soon(async () => expect((await store.files.get('film'))?.confirmed).toBe(true))
  expect(bodies('/remnant')[0]).toEqual({ about: 'AQID', parts: 2 })
  expect(bodies('/parts/0')).toHaveLength(1)
})
