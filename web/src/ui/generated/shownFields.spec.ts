import { describe, expect, it } from 'vitest'
import type { ShownColumn } from '../list/declared'
import { textOf } from './shownFields'

const field = (kind: ShownColumn['kind'], more: Partial<ShownColumn> = {}): ShownColumn =>
  ({ key: 'it', label: '项', kind, ...more })

describe('a field that the server shows', () => {
  it.each([
    [field('text'), null, ''],
    [field('number'), 0, '0'],
    [field('flag'), false, '否'],
    [field('time'), '2026-11-18T16:30:00Z', '2026年11月19日 00:30'],
    [field('due'), '2026-11-20', '2026年11月20日'],
    [field('due'), '2026-11-20T23:59:59+08:00', '2026年11月20日'],
    [field('due'), '2026-11-20T18:00:00+08:00', '2026年11月20日 18:00'],
    [field('text', { words: 'BookedPart' }), 'morning', '上午'],
  ])('is read as people write it: %#', (one, value, text) => expect(textOf(one, { it: value })).toBe(text))
})
