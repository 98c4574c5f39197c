import { expect, it } from 'vitest'
import { dueWord, lastText, wholeDay, type Complaint } from './complaint'

it('takes a day without a time as its end, and says such a deadline without the time', () => {
  expect(['2026-11-21T00:00:00+08:00', '2026-11-21T10:00:00+08:00', null].map(wholeDay))
    .toEqual(['2026-11-21T23:59:59+08:00', '2026-11-21T10:00:00+08:00', undefined])
  expect(lastText('2026-11-21T15:59:59Z')).toMatch(/11月21日$/)
  expect(lastText('2026-11-21T15:58:00Z')).toMatch(/11月21日 23:58$/)
})

it.each([
  ['cityLine', 'received', 'now', '热线期限'], ['hotline', 'accepted', 'now', '热线期限'], ['letter', 'received', 'now', '交办期限'],
  ['cityLine', 'received', 'later', '受理期限'], ['letter', 'accepted', null, '答复期限'],
])('names the deadline of a complaint by %s that is %s, whose sender wants it %s', (channel, state, outerDueAt, word) => {
  expect(dueWord({ channel, state, outerDueAt, dueAt: 'now' } as unknown as Complaint)).toBe(word)
})
