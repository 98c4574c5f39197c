import { expect, it } from 'vitest'
import type { AskedField } from '@/api/forms'
import type { Schemas } from '@/api/served'
import { offerOf, usualOf } from './offers'

const field = (key: string, kind: string, required = false) => ({ key, kind, required }) as unknown as AskedField
const offer = (act: string, can: string, usual = true, fields?: AskedField[]) => offerOf({
  type: 'task', act, word: act, usual, path: null, asks: fields ? 'form' : 'nothing', text: null, can: [...can], cannot: [], readFirst: [],
} as unknown as Schemas['CheckBulkActionOffer'], fields)
const reason = field('reason', 'text', true)

it('asks once for what all entities share, and takes singly what needs a file or a choice of its own', () => {
  expect(offer('close', 'ab', true, [reason, field('fileIds', 'files')])).toMatchObject({ key: 'task.close', can: ['a', 'b'], fields: [reason] })
  for (const own of [field('fileId', 'file', true), field('items', 'ticks', true), field('personId', 'text', true)])
    expect(offer('close', 'ab', true, [reason, own])).toMatchObject({ can: [], cannot: [{ id: 'a', code: 'taken-singly' }, { id: 'b' }] })
})

it('leads with the usual action of most entities, unless only another can be taken for several', () => {
  const singly = offer('review', 'abc', true, [])
  expect(usualOf([offer('accept', 'a'), offer('close', 'bc'), offer('send', 'de'), offer('cancel', 'abcde', false)])?.act).toBe('close')
  expect(usualOf([singly])?.act).toBe('review')
  expect(usualOf([offer('accept', 'd'), singly])).toBeUndefined()
})
