import { describe, expect, it } from 'vitest'
import { shown, type ShownField } from '@/api/shown'
import { columnOf, textOf } from './shownFields'

const field = (kind: ShownField['kind'], more: Partial<ShownField> = {}): ShownField =>
  ({ key: 'it', label: '项', kind, paragraph: false, hidden: false, sorts: true, ...more })

describe('a field that the server shows', () => {
  it.each([
    [field('text'), null, ''],
    [field('number'), 0, '0'],
    [field('flag'), false, '否'],
    [field('time'), '2026-11-18T16:30:00Z', '2026-11-19 00:30'],
    [field('due'), '2026-11-20', '2026-11-20'],
    [field('due'), '2026-11-20T23:59:59+08:00', '2026-11-20'],
    [field('due'), '2026-11-20T18:00:00+08:00', '2026-11-20 18:00'],
    [field('text', { words: 'BookedPart' }), 'morning', '上午'],
  ])('is read as people write it: %#', (one, value, text) => expect(textOf(one, { it: value })).toBe(text))

  it('comes with the kind of its type, and sorts where that helps', () => {
    const columns = shown['/api/exemptions'].fields.map(columnOf).filter(column => !column.hidden)
    expect(columns.map(({ label, kind, sort }) => [label, kind, sort])).toEqual([
      ['编号', 'text', true], ['状态', 'state', false], ['申请人', 'text', true], ['事项', 'text', false], ['申请时间', 'time', true],
    ])
  })
})
