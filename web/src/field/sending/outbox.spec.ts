import 'fake-indexeddb/auto'
import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { DAY, isoText } from '@/ui/format'
import { heard } from '../link/clock'
import { online } from '../link/link'
import { base64, utf8 } from '../vault/seal'
import { store, type NotebookRow } from '../vault/store'
import { phone, vault } from '../vault/vault'
import { sendNow } from './outbox'

const received = Date.UTC(2026, 10, 23)
const rsa = { name: 'RSASSA-PKCS1-v1_5', modulusLength: 2048, publicExponent: new Uint8Array([1, 0, 1]), hash: 'SHA-256' }
let house: CryptoKeyPair
let books = 0

beforeAll(async () => {
  house = await crypto.subtle.generateKey(rsa, true, ['sign', 'verify'])
  phone.value = { receiptKey: base64(await crypto.subtle.exportKey('spki', house.publicKey)) } as typeof phone.value
  vault.value = { id: 'vault' } as typeof vault.value
})
beforeEach(() => store.notebooks.clear())
afterEach(() => { online.value = false; vi.unstubAllGlobals() })

/** One sealed notebook meets a server that has all of it, `days` after its receipt; answers whether the phone still has it. */
async function staysAfter(days: number, said: { last?: string, signed?: string, receipt?: null } = {}, more: Partial<NotebookRow> = {}) {
  const id = `book-${++books}`
  const last = said.last ?? 'head'
  const signature = base64(await crypto.subtle.sign(rsa, house.privateKey, utf8(said.signed ?? `qingjian-receipt\n${id}\n${last}\n7\n${received}`)))
  const standing = { state: 'filed', have: 1, confirmed: {}, record: null, obstacle: null }
  const receipt = said.receipt === null ? null : { notebookId: id, last, logIndex: 7, at: isoText(received), signature }
  let submitted = false
  vi.stubGlobal('fetch', ({ url }: Request) => {
    submitted ||= url.endsWith('/submission')
    return Response.json(url.endsWith('/submission') ? { standing, missing: ['film'], receipt } : standing)
  })
  await store.notebooks.put({ id, count: 1, head: 'head', closed: true, vaultId: 'vault', begunAt: 0, ...more } as NotebookRow)
  heard(received + days * DAY, Date.now())
  online.value = true
  await sendNow()
  expect(submitted).toBe(true)
  return await store.notebooks.get(id) !== undefined
}

it('keeps a notebook for seven days after its receipt', async () => expect(await staysAfter(6.99)).toBe(true))
it('removes it then', async () => expect(await staysAfter(7.01)).toBe(false))
it('keeps one without a receipt', async () => expect(await staysAfter(90, { receipt: null })).toBe(true))
it('keeps one whose receipt is for other notes', async () => expect(await staysAfter(90, { last: 'other' })).toBe(true))
it('keeps one whose receipt the house did not sign', async () => expect(await staysAfter(90, { signed: 'something else' })).toBe(true))

it.each([
  [{}, {}, false], [{ receipt: null }, {}, true], [{}, { abandoned: true }, true],
])('removes a refused notebook only once its sealed copy has a receipt (%o, %o)', async (said, copy, stays) => {
  const id = `refused-${books}`
  await store.notebooks.put({ id, count: 1, head: 'head', vaultId: 'vault', begunAt: -1 } as NotebookRow)
  await staysAfter(0, said, { ...copy, replaces: id })
  expect(await store.notebooks.get(id) !== undefined).toBe(stays)
})
