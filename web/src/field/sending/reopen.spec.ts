import 'fake-indexeddb/auto'
import { beforeAll, expect, it, vi } from 'vitest'
import { addPart, finishFile, newFile, original } from '../notebook/files'
import { openNotebook, startNotebook, type Notebook, type Setting } from '../notebook/notebook'
import type { Caption, Signing } from '../notebook/notes'
import { base64, digest, keyOf, newId, textOf, unseal, utf8 } from '../vault/seal'
import { store } from '../vault/store'
import { phone, setUp } from '../vault/vault'
import { reopen } from './reopen'

vi.mock('../vault/locks', () => ({ byPin: () => keyOf(new Uint8Array(32)) }))
vi.mock('../vault/vault', async whole => ({ ...await whole<object>(), signed: () => Promise.resolve('signature') }))

beforeAll(async () => {
  const rsa = { name: 'RSA-OAEP', modulusLength: 2048, publicExponent: new Uint8Array([1, 0, 1]), hash: 'SHA-256' }
  const house = await crypto.subtle.generateKey(rsa, true, ['encrypt', 'decrypt'])
  phone.value = { id: 'phone', personId: 'wang', sealingKey: base64(await crypto.subtle.exportKey('spki', house.publicKey)) } as typeof phone.value
  await setUp('pin')
  vi.stubGlobal('navigator', { locks: { request: (_: string, work: () => unknown) => work() } })
})

async function photo(book: Notebook, subject: string) {
  const file = await newFile(book, { medium: 'photo', name: 'a.jpg', itemId: null, madeAt: '2027-01-05T01:00:00Z' })
  await addPart(book, file, utf8(subject))
  await finishFile(book, file, true)
  await book.add(() => ({ caption: { fileId: file.id, subject } as Caption }))
  return file.id
}

/** A sealed notebook with two photos, whose notes 2 and 3 write the place and the production. */
async function sealed() {
  const setting = { job: { id: 'task', number: '1号', order: '{}', orderSeal: 'seal' } } as Setting
  const book = await openNotebook(await startNotebook(newId(), setting, true, { arrival: { form: null } }))
  await book.write(() => ({ place: '东街' }))
  await book.write(() => ({ production: '正在生产' }))
  const photos = [await photo(book, '排口'), await photo(book, '水池')]
  await book.add(() => ({ read: 'sheet' }))
  await book.add(() => ({ signed: { role: 'party', name: '周某' } as Signing }))
  await book.add(() => ({ closed: true }))
  return { book, photos }
}

async function copyOf(book: Notebook) {
  const { id, lost } = await reopen((await store.notebooks.get(book.id))!)
  return { copy: await openNotebook(id), lost }
}

it('copies a sealed notebook with its times and files into one that can be changed and has to be signed again', async () => {
  const { book } = await sealed()
  const { copy, lost } = await copyOf(book)
  expect(lost).toBe(0)
  expect(copy.visit).toMatchObject({ startedAt: book.visit.startedAt, content: book.visit.content, signatures: [], sheet: undefined, closedAt: undefined })
  expect(copy.visit.exhibits.map(one => one.subject)).toEqual(['排口', '水池'])
  expect((await original(copy, copy.visit.exhibits[0]!)).size).toBe(6)
  await copy.write(() => ({ place: '西街' }))
  expect(await store.notebooks.get(copy.id)).toMatchObject({ replaces: book.id, closed: false })
  expect(await store.files.where({ notebookId: book.id }).count()).toBe(2)
})

it('leaves out what is damaged, says how much, and chains the rest as the server demands', async () => {
  const { book, photos } = await sealed()
  await store.notes.update([book.id, 2], { sealed: new Uint8Array(40) })
  await store.parts.delete([photos[0]!, 0])
  const { copy, lost } = await copyOf(book)
  expect(lost).toBe(2)
  expect(copy.visit.content).toMatchObject({ place: '', production: '正在生产' })
  expect(copy.visit.exhibits.map(one => one.subject)).toEqual(['水池'])
  let head = copy.id
  for (const { n, sealed: note } of await store.notes.where('[notebookId+n]').between([copy.id, 1], [copy.id, Infinity]).toArray()) {
    const bytes = await unseal(copy.key, note, `${copy.id}:${n}`)
    expect(textOf(bytes).startsWith(`{"n":${n},"prev":"${head}"`)).toBe(true)
    head = await digest(bytes)
  }
  expect(await store.notebooks.get(copy.id)).toMatchObject({ count: 4, head })
})

it('refuses a notebook whose arrival cannot be read', async () => {
  const { book } = await sealed()
  await store.notes.delete([book.id, 1])
  await expect(copyOf(book)).rejects.toThrow('到场记录已损坏')
})
