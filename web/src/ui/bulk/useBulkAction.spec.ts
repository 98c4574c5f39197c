import { flushPromises, mount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { defineComponent, h } from 'vue'
import { useBulkAction, type Many, type ManyHow } from './useBulkAction'

const taken: string[][] = []
const offer = { type: 'task', word: '接受', usual: true, path: '/api/tasks/{id}/accept', asks: 'nothing', text: null, cannot: [], readFirst: [] }

/** So many tasks that can be accepted; the server refuses the first when it is tried. */
async function ticked(count: number, how?: ManyHow) {
  taken.length = 0
  vi.stubGlobal('fetch', async (request: Request) => {
    const { ids, things } = await request.json() as { ids?: string[], things: { id: string }[] }
    if (ids) return Response.json({ versions: Object.fromEntries(ids.map(id => [id, 1])), acts: [{ ...offer, act: 'accept', can: ids }] })
    const part = things.map(thing => thing.id)
    taken.push(part)
    const refused = part.filter(id => id === '0').map(id => ({ id, code: 'changed-by-other', why: '刚被他人修改', errors: null, mendPath: null }))
    return Response.json({ done: part.filter(id => id !== '0'), kept: [], refused, untried: [] })
  })
  let many!: Many
  mount(defineComponent(() => { many = useBulkAction(how); return () => h('i') }))
  many.tick(Array.from({ length: count }, (_, at) => ({ id: `${at}`, name: `任务${at}` })))
  await many.check()
  return many
}
afterEach(() => vi.unstubAllGlobals())

it('sends each thing once however often the button is pressed, and keeps what was refused ticked with its reason', async () => {
  const many = await ticked(25)
  const [first] = await Promise.all([many.take(), many.take()])
  await first.ended
  await flushPromises()
  expect(taken.flat()).toHaveLength(25)
  expect(many.things.map(thing => thing.id)).toEqual(['0'])
  expect(many.verdict('0')?.why).toBe('刚被他人修改')
})

it('fetches a form only when a ticked thing can take its act, and once for a selection', async () => {
  const [accept, dismiss] = [vi.fn(() => Promise.resolve([])), vi.fn(() => Promise.resolve([]))]
  const many = await ticked(0, { forms: () => ({ accept, dismiss }) })
  expect(accept).not.toHaveBeenCalled()
  for (const id of ['1', '2']) {
    many.tick([{ id, name: id }])
    await many.check()
  }
  expect(accept).toHaveBeenCalledTimes(1)
  expect(dismiss).not.toHaveBeenCalled()
})

it('does not open on an act that no ticked thing can take while another can be taken', async () => {
  const many = await ticked(1)
  const acts = [{ ...offer, act: 'accept', can: [] }, { ...offer, act: 'reassign', usual: false, can: ['0'] }]
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ versions: { 0: 1 }, acts })))
  await many.check()
  expect(many.offers).toHaveLength(2)
  expect(many.chosen).toBeUndefined()
})

it('stops after the part that is on its way, and keeps the rest ticked', async () => {
  const many = await ticked(25)
  const begun = many.take()
  many.stop()
  await (await begun).ended
  expect(taken).toHaveLength(1)
  expect(many.things).toHaveLength(16)
  expect(many.outcome).toBe('已接受 9 项，1 项办理失败，15 项尚未办理')
})
