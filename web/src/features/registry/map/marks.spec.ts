import { expect, it, vi } from 'vitest'
import { at, gather, layers, pointOf, type MarkItem } from './marks'

vi.mock('@/api/client', () => ({ get: vi.fn() }))
vi.mock('@/api/words', () => ({ words: { LatestState: { missing: { word: '缺失', tone: 'paused' } } } }))

const item = (title: string, tone: MarkItem['tone']): MarkItem => ({ title, tone, kind: '线索', word: '待初核', path: '/clues/1' })

it('things at one place are one mark in the colour of the gravest', () => {
  const marks = gather('clues', [
    { lon: 110, lat: 33, item: item('一', 'plain') }, { lon: 110, lat: 33, item: item('二', 'bad') }, { lon: 110.1, lat: 33, item: item('三', 'near') },
  ])
  const clues = layers.find(layer => layer.key === 'clues')!
  expect(marks.map(mark => pointOf(mark, clues))).toMatchObject([{ label: '线索 2 件', tone: 'bad' }, { label: '三', tone: 'near' }])
})

it('an outlet has the colour of the hour that is shown', () => {
  const outlet: MarkItem = { ...item('窑尾', 'bad'), word: '超限', hours: [{ word: '正常', tone: 'good' }, { word: '超限', tone: 'bad' }] }
  expect([undefined, 0, 1, 5].map(hour => at(outlet, hour).word)).toEqual(['超限', '正常', '超限', '缺失'])
})
