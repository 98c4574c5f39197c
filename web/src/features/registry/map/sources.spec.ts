import { flushPromises } from '@vue/test-utils'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { ref, shallowRef } from 'vue'
import type { Schemas } from '@/api/served'
import { findSource, firstOf, pointsOf, standing } from './sources'
import { useNames } from './useNames'

const get = vi.hoisted(() => vi.fn())
vi.mock('@/api/client', async original => ({ ...await original<object>(), get }))

const columns: Schemas['MapColumnsView'] = {
  region: '611000',
  divisionNames: ['商州区', '洛南县'],
  groups: [
    { condition: '超标', conditionTone: 'bad', ids: ['a', 'b'], names: ['甲厂', '乙厂'], divisions: [1, 0], longitudes: [110_150_000], latitudes: [34_090_001] },
    { condition: '在线', conditionTone: 'good', ids: ['c'], names: ['丙厂'], divisions: [0], longitudes: [109_940_000], latitudes: [33_870_000] },
  ],
}

it('a source without a coordinate stands in the list and has no point', () => {
  expect(pointsOf(columns)).toEqual([
    { id: 'a', lon: 110.15, lat: 34.090001, label: '甲厂', tone: 'bad', word: '超标' }, { id: 'c', lon: 109.94, lat: 33.87, label: '丙厂', tone: 'good', word: '在线' },
  ])
  expect(firstOf(columns, 2).map(one => [one.name, one.where])).toEqual([['甲厂', '洛南县'], ['乙厂', '商州区 · 无坐标']])
  expect(['b', 'c', 'x'].map(id => findSource(columns, id)?.place)).toEqual([undefined, [109.94, 33.87], undefined])
})

it('conditions narrow the sources; none means all', () => {
  expect(['', '在线', '在线,超标', '停产'].map(wanted => firstOf(standing(columns, wanted), 9).length)).toEqual([3, 1, 3, 0])
})

const filter = { division: undefined, q: '', medium: undefined, tag: undefined }

it('a name that did not come is asked for when its source is chosen or the map is near, and else never', async () => {
  get.mockReset().mockResolvedValue(columns)
  const all = shallowRef({ ...columns, groups: [columns.groups[0]!, { ...columns.groups[1]!, names: [], divisions: [] }] })
  const chosen = ref('')
  const { near, names } = useNames(all, ref(filter), () => chosen.value)
  const after = async (act: () => void) => { get.mockClear(); act(); await flushPromises(); return get.mock.calls.map(call => call[1].box) }

  expect(await after(() => { chosen.value = 'a' })).toEqual([])
  expect(await after(() => { chosen.value = 'c' })).toEqual([expect.stringMatching(/^109\.9399.*,33\.8699.*,109\.9400.*,33\.8700/)])
  expect(pointsOf(all.value, names.value).map(point => point.label)).toEqual(['甲厂', '丙厂'])
  expect(await after(() => { chosen.value = ''; near.value = [109, 33, 110, 34] })).toEqual(['109,33,110,34'])
  expect(await after(() => { all.value = columns })).toEqual([])
})

describe('what is asked ahead of the page', () => {
  beforeEach(() => {
    vi.resetModules()
    get.mockReset().mockResolvedValueOnce('first').mockResolvedValue('second')
  })

  it('serves once', async () => {
    const { askAhead, readSources } = await import('./sources')
    askAhead(filter)
    expect(get).toHaveBeenCalledOnce()
    expect([await readSources(filter), await readSources(filter)]).toEqual(['first', 'second'])
  })

  it('serves no other filter', async () => {
    const { askAhead, readSources } = await import('./sources')
    askAhead(filter)
    expect(await readSources({ ...filter, q: '水泥' })).toBe('second')
  })

  it('serves no later visit', async () => {
    const { askAhead, readSources } = await import('./sources')
    askAhead(filter)
    askAhead(filter)
    expect(await readSources(filter)).toBe('second')
  })
})
