import { afterEach, expect, it, vi } from 'vitest'
import { nextTick, shallowRef } from 'vue'
import { useSigning, type SigningRow } from './useSigning'

vi.mock('@/ui/feedback', () => ({ showSuccess: () => {} }))
afterEach(() => vi.unstubAllGlobals())

function row(id: string, type: string, more: object = {}) {
  const routine = { act: type === 'case' ? 'approveFiling' : 'sign', word: '批准', takesOpinion: type === 'case' }
  return { item: { id, type }, barred: null, brief: { id, version: 1, title: id, warning: null, routine, ...more } } as unknown as SigningRow
}

it('ticks nothing by itself, and never a decision or a row with a warning', () => {
  const all = [row('a', 'countersignature'), row('b', 'countersignature', { warning: '不久前刚查过' }), row('c', 'case', { routine: null })]
  const signing = useSigning(shallowRef(all), () => Promise.resolve())
  expect(signing.ticked).toEqual([])
  signing.tick(all, true)
  expect(signing.ticked.map(one => one.item.id)).toEqual(['a'])
})

it('leaves out a row that changed after it was ticked, and says so', async () => {
  const rows = shallowRef([row('a', 'case'), row('b', 'case')])
  const signing = useSigning(rows, () => Promise.resolve())
  signing.tick(rows.value, true)
  rows.value = [row('a', 'case', { version: 2 }), row('b', 'case')]
  await nextTick()
  expect([signing.ticked.map(one => one.item.id), signing.leftOut.map(one => one.id)]).toEqual([['b'], ['a']])
})

it('gives the password once, sends each kind with the versions shown, and keeps the reason of a refusal', async () => {
  const sent: [string, unknown][] = []
  vi.stubGlobal('fetch', async (request: Request) => {
    const body = await request.json() as { type?: string }
    sent.push([new URL(request.url).pathname, body])
    const answer = body.type === 'case' ? { done: [], refused: [{ id: 'b', why: '别人刚改过' }], untried: [] } : { done: ['a'], refused: [], untried: [] }
    return new Response(JSON.stringify(answer), { headers: { 'Content-Type': 'application/json' } })
  })
  const rows = shallowRef([row('a', 'countersignature'), row('b', 'case')])
  const signing = useSigning(rows, () => Promise.resolve())
  signing.tick(rows.value, true)
  await signing.signTicked('密码', '同意')
  expect(sent).toEqual([
    ['/api/session/confirm', { secret: '密码' }],
    ['/api/many/sign', { type: 'countersignature', act: 'sign', things: [{ id: 'a', version: 1 }], body: {} }],
    ['/api/many/sign', { type: 'case', act: 'approveFiling', things: [{ id: 'b', version: 1 }], body: { opinion: '同意' } }],
  ])
  expect([signing.ticked, signing.leftOut]).toEqual([[], [{ id: 'b', title: 'b', why: '别人刚改过' }]])
})
