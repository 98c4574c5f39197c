import 'fake-indexeddb/auto'
import { afterEach, expect, it, vi } from 'vitest'
import { Problem } from '@/api/problem'
import { outcomeOf } from '../found/outcome'
import { asMedia, asNote, makeRoom } from '../vault/room'
import type { FileRow, NotebookRow } from '../vault/store'
import { vault } from '../vault/vault'
import { failureOf } from './failure'
import { anyWaits, files, filesText, fileWaits, notebooks } from './held'

vault.value = { id: 'key' } as unknown as typeof vault.value
const book = (more: object = {}) => ({ id: 'book', vaultId: 'key', closed: false, count: 2, standing: { have: 2 }, ...more }) as unknown as NotebookRow
const file = (more: object = {}) => ({ notebookId: 'book', medium: 'photo', sha256: 'whole', confirmed: false, ...more }) as unknown as FileRow

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

it.each<[object, object, boolean]>([
  [{}, {}, true], [{ confirmed: true }, {}, false], [{ sha256: '' }, {}, false], [{ sha256: '' }, { vaultId: 'lost' }, true],
  [{ sha256: '' }, { closed: true }, true], [{ sha256: '' }, { id: 'other', closed: true }, false],
])('sends the file %j of the notebook %j: %s', (ofFile, ofBook, waits) => {
  expect(fileWaits(file(ofFile), [book(ofBook)])).toBe(waits)
})

it.each<[object, FileRow[], boolean]>([
  [{}, [], false], [{}, [file()], true], [{ count: 3 }, [], true], [{ standing: undefined }, [], true],
  [{ closed: true }, [], true], [{ closed: true, receipt: {} }, [], false],
])('knows whether something of the notebook %j is only on the phone (%#)', (ofBook, held, waits) => {
  notebooks.value = [book(ofBook)]
  files.value = held
  expect(anyWaits.value).toBe(waits)
})

it('counts files by their kind, and says what became of a notebook without a task', () => {
  expect(filesText([file({ medium: 'film' }), file(), file()])).toBe('2 张照片、1 段录像')
  const seen = (sighting: object) => ({ standing: { sighting: { state: 'reported', clue: '7号', ...sighting } } })
  expect([{}, { closed: true }, { closed: true, abandoned: true }, seen({}), seen({ withdrawn: true })].map(more => outcomeOf(book(more))))
    .toEqual(['尚未上报', '已存入手机，有信号时自动上报', '已放弃，未登记线索', '已登记线索 7号', '已撤回'])
})

it.each<[string, number[]]>([
  ['unanswered', [0, 401, 429, 502, 504]], ['refused', [400, 403, 404, 413, 422]], ['temporary', [409, 500, 503]],
])('takes for %s the answers %j', (kind, statuses) => {
  for (const status of statuses) expect(failureOf(new Problem(status, '', '未成功'))).toEqual({ kind, status, reason: '未成功' })
  expect(failureOf(new Problem(422, '', '未成功', '', { at: ['时间有误'] })).reason).toBe('时间有误')
})

it('keeps 32 MB from photos, and gives its reserve up for a note', async () => {
  const cache = { match: () => Promise.resolve(true), delete: vi.fn() }
  vi.stubGlobal('caches', { open: () => Promise.resolve(cache) })
  vi.stubGlobal('navigator', { storage: { estimate: () => Promise.resolve({ quota: 50 << 20, usage: 10 << 20 }) } })
  await makeRoom(8 << 20)
  await expect(makeRoom((8 << 20) + 1)).rejects.toThrow('可用 8 MB')

  const full = Object.assign(new Error('aborted'), { inner: { name: 'QuotaExceededError' } })
  await expect(asMedia(() => Promise.reject(full))).rejects.toThrow('手机空间已满')
  await expect(asNote(() => Promise.reject(new Error('other')))).rejects.toThrow('other')
  expect(cache.delete).not.toHaveBeenCalled()

  vi.useFakeTimers({ toFake: ['setTimeout'] })
  const write = vi.fn().mockRejectedValueOnce(full).mockResolvedValue(undefined)
  await Promise.all([asNote(write), vi.advanceTimersByTimeAsync(1000)])
  expect([write.mock.calls.length, cache.delete.mock.calls.length]).toEqual([2, 1])
})
