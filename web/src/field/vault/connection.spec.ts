import 'fake-indexeddb/auto'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { Job, Pack } from '../tasks/pack'
import { keyOf, seal, utf8 } from './seal'

vi.mock('./vault', async () => {
  const key = await keyOf(new Uint8Array(32))
  return { vaultKey: () => key, stage: { value: 'open' }, vault: { value: { id: 'v' } }, phone: { value: { id: 'p' } }, signed: () => '', wrapped: () => '' }
})
vi.mock('../tasks/pack', () => ({}))
vi.mock('../notebook/opens', () => ({ glimpseOf: () => Promise.resolve(undefined) }))
vi.mock('./room', async actual => ({ ...await actual<object>(), makeRoom: () => {} }))
vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 })

const soon = (check: () => unknown) => vi.waitFor(check, 20_000)
const lost = () => { throw new DOMException('Connection to Indexed Database server lost. Refresh the page to try again', 'UnknownError') }
const cached = new Map<string, string>()
const cache = {
  put: async (address: string, answer: Response) => { cached.set(address, await answer.text()) },
  keys: () => [...cached.keys()], match: (address: string) => new Response(cached.get(address)), delete: (address: string) => cached.delete(address),
}
vi.stubGlobal('caches', { open: () => cache, has: () => Promise.resolve(cached.size > 0), delete: () => cached.clear() })
Object.defineProperty(navigator, 'locks', { value: { request: (_: string, work: () => unknown) => work() } })

async function reload() {
  vi.restoreAllMocks()
  vi.resetModules()
  const loaded = { ...await import('./store'), ...await import('./connection'), ...await import('./rescue'), ...await import('./shelf'),
    ...await import('./shelved'), ...await import('../notebook/files'), ...await import('../notebook/notebook'), ...await import('../notebook/rescued') }
  await loaded.restoreRescued()
  await loaded.noteRescuedFiles()
  return loaded
}
let app: Awaited<ReturnType<typeof reload>>
let book: Awaited<ReturnType<typeof app.openNotebook>>
const photo = () => app.storeFileWithNote(book, new File(['chimney'], '1.jpg'), 'photo', 'q1',
  fileId => ({ caption: { fileId, subject: '烟囱', proves: '', place: '', left: false } }))
const contents = () => Promise.all(book.visit.exhibits.map(async one => [await (await app.original(book, one)).text(), one.subject, one.whole]))

function loseForGood() {
  vi.spyOn(IDBTransaction.prototype, 'objectStore').mockImplementation(lost)
  vi.spyOn(indexedDB, 'open').mockImplementation(lost)
}

async function reloadWhenRescued(count: number) {
  await soon(() => expect([...app.unsaved.values()]).toEqual(Array(count).fill('rescued')))
  expect([...cached.values()].join()).not.toMatch(/chimney|Y2hpbW5l|烟囱|王五/)
  app = await reload()
  book = await app.openNotebook(book.id)
  expect(cached.size).toBe(0)
}

beforeEach(async () => {
  app = await reload()
  const job = { id: 'task', crew: [], known: { creditCode: '', partyName: '' } } as unknown as Job
  book = await app.openNotebook(await app.beginNotebook({ cards: [], forms: {} } as unknown as Pack, job, true))
})
afterEach(() => { vi.restoreAllMocks() })

it('repeats a transaction that lost its connection halfway, and stores the photo once', async () => {
  const before = app.store.backendDB()
  vi.spyOn(IDBObjectStore.prototype, 'add').mockImplementationOnce(lost)
  await photo()
  expect(app.store.backendDB()).not.toBe(before)
  expect(await contents()).toEqual([['chimney', '烟囱', true]])
})

it('keeps a live query alive', async () => {
  const { liveQuery } = await import('dexie')
  const seen: unknown[] = []
  vi.spyOn(IDBTransaction.prototype, 'objectStore').mockImplementationOnce(lost)
  const watching = liveQuery(() => app.store.plain.get('live')).subscribe(value => seen.push(value))
  await soon(() => expect(seen).toEqual([undefined]))
  await app.store.plain.put(1, 'live')
  await soon(() => expect(seen).toEqual([undefined, 1]))
  watching.unsubscribe()
})

it('takes neither a full phone nor one unreadable row for a lost connection', async () => {
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementationOnce(() => { throw new DOMException('', 'QuotaExceededError') })
  await expect(photo()).rejects.toThrow('手机空间已满')
  vi.spyOn(IDBObjectStore.prototype, 'get').mockImplementation(lost)
  await expect(app.store.parts.get(['file', 0])).rejects.toThrow()
  expect(app.disconnected.value).toBe(false)
})

it('carries a photo with its caption and a value of the shelf over a reload, sealed', async () => {
  loseForGood()
  void photo()
  void app.keep('draft', '王五')
  await reloadWhenRescued(2)
  expect(await contents()).toEqual([['chimney', '烟囱', true]])
  expect(await app.kept('draft')).toBe('王五')
})

it('rescues changes of a shelved value that could not even read it, but not over those of another window', async () => {
  const [photos, shared] = [app.shelved<string[]>('photos', []), app.shelved<string[]>('shared', [])]
  await photos.change(() => ['first'])
  await shared.change()
  await app.store.shelf.put(await seal(await keyOf(new Uint8Array(32)), utf8('["theirs"]'), 'shared'), 'shared')
  loseForGood()
  for (const one of ['second', 'third']) void photos.change(all => [...all, one])
  void shared.change(all => [...all, 'mine'])
  await reloadWhenRescued(3)
  expect([await app.kept('photos'), await app.kept('shared')]).toEqual([['first', 'second', 'third'], ['theirs']])
})

it('carries a signature over a reload when every new connection fails to write', async () => {
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(lost)
  void app.storeFileWithNote(book, new File(['ink'], 's.png'), 'signature', null, fileId =>
    ({ signed: { role: 'party', personId: null, name: '王五', sheet: 'digest', fileId, strokes: [[1, 2]], reason: null, witness: null, code: null } }))
  await reloadWhenRescued(1)
  expect(book.visit.signatures).toMatchObject([{ name: '王五', strokes: [[1, 2]] }])
  expect(await (await app.original(book, { fileId: book.visit.signatures[0]!.fileId!, parts: 1 })).text()).toBe('ink')
})

it('joins the rest of a recording to its stored beginning', async () => {
  const row = await app.newFile(book, { medium: 'sound', name: 'a.webm', itemId: null, madeAt: '' })
  await app.addPart(book, row, new Uint8Array([97]))
  loseForGood()
  void app.withFileRescue(book, row, Promise.resolve(['a', 'b', 'c'].map(text => new Blob([text]))), () => app.addPart(book, row, new Uint8Array([98])))
  await reloadWhenRescued(1)
  expect(await contents()).toEqual([['abc', '', true]])
})

it('still holds the file when the cache fails too, and can try again', async () => {
  loseForGood()
  vi.spyOn(cache, 'put').mockImplementationOnce(lost)
  void photo()
  await soon(() => expect([...app.unsaved.values()]).toEqual(['failed']))
  expect(await (await [...app.unsaved.keys()][0]!.file!()).text()).toBe('chimney')
  app.rescue()
  await reloadWhenRescued(1)
  expect(await contents()).toHaveLength(1)
})
