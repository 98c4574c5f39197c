import { get } from '@/api/client'
import { words } from '@/api/words'
import type { MapPoint } from '@/ui/map/points'
import type { StateWord, Tone } from '@/ui/tone'

/** One entity at a place: a clue, a task, an outlet. */
export interface MarkItem {
  title: string
  kind: string
  word: string
  tone: Tone
  path: string
  /** The entity's state in each hour of the day, where known. */
  hours?: readonly StateWord[]
}

/** The entities of one layer at one place. */
export interface Mark { id: string, lon: number, lat: number, items: MarkItem[] }

export interface Layer {
  key: string
  word: string
  /** The sign on the map. */
  sign: string
  duty: string
  /** The offset in pixels from the source that the mark belongs to, so that both are visible. */
  shift: [right: number, up: number]
  read: (division: string | undefined, day: string | undefined) => Promise<{ marks: Mark[], withoutPlace: number, day?: string }>
}

/** Groups items with the same coordinates into one mark. */
export function gather(key: string, found: readonly { lon: number, lat: number, item: MarkItem }[]): Mark[] {
  const places = new Map<string, Mark>()
  for (const { lon, lat, item } of found) {
    const id = `${key}:${lon},${lat}`
    const mark = places.get(id)
    if (mark) mark.items.push(item)
    else places.set(id, { id, lon, lat, items: [item] })
  }
  return [...places.values()]
}

const entityLayer = (key: string, word: string, sign: string, shift: [number, number], duty = 'readClues'): Layer => ({
  key, word, sign, shift, duty,
  async read(division) {
    const layer = await get(`/api/sources/map/layers/${key}`, { division })
    const found = layer.marks.map(mark => ({ lon: mark.longitude, lat: mark.latitude, item: { ...mark, word: mark.state } }))
    return { marks: gather(key, found), withoutPlace: layer.withoutPlace }
  },
})

const sourceLayer = (key: string, word: string, sign: string): Layer => ({
  key, word, sign, shift: [0, 0], duty: 'readSources',
  async read(division) {
    const { spots, withoutPlace } = await get('/api/sources/map', { division, kind: key })
    return {
      marks: gather(key, spots.map(spot => ({
        lon: spot.longitude, lat: spot.latitude,
        item: { title: spot.name, kind: word, word: spot.condition, tone: spot.conditionTone, path: `/sources/${spot.id}` },
      }))),
      withoutPlace,
    }
  },
})

const outlets: Layer = {
  key: 'outlets', word: '自动监测点位', sign: '测', shift: [0, 0], duty: 'readReadings',
  async read(division, requestedDay) {
    const { day, outlets } = await get('/api/readings/latest/hours', { division, day: requestedDay })
    return {
      day,
      marks: gather('outlets', outlets.map(outlet => {
        const hours = outlet.hours.map(hour => words.LatestState[hour])
        const state = hours[hours.length - 1] ?? words.LatestState.missing
        return {
          lon: outlet.longitude, lat: outlet.latitude,
          item: {
            title: `${outlet.enterpriseName} ${outlet.code} ${outlet.name}`, kind: outlet.medium === 'water' ? '废水排放口' : '废气排放口',
            word: state.word, tone: state.tone ?? 'plain', path: `/readings?outlets=${outlet.id}`, hours,
          },
        }
      })),
      withoutPlace: 0,
    }
  },
}

/** Layers of points over the sources; grids have borders and are drawn below. */
export const layers: Layer[] = [
  outlets,
  entityLayer('clues', '线索', '线', [14, 12]),
  entityLayer('complaints', '投诉举报', '诉', [0, -16], 'readCases'),
  entityLayer('tasks', '任务', '任', [-14, 12]),
  entityLayer('officers', '执法人员', '人', [-18, -8], 'readCases'),
  entityLayer('winds', '风', '风', [18, -8], 'readReadings'),
  entityLayer('sites', '环境质量点位', '站', [0, 0], 'readReports'),
  sourceLayer('river-outfall', '入河排污口', '口'),
  sourceLayer('building-site', '施工工地', '工'),
  sourceLayer('restaurant', '餐饮单位', '餐'),
  sourceLayer('water-source', '饮用水水源地', '水'),
  sourceLayer('reserve', '自然保护地', '保'),
]

const tonesBySeverity: Tone[] = ['bad', 'orange', 'near', 'blue', 'accent']

/** Returns the item with its state in the given hour of the day, or with its current state when no hour is given. */
export function at(item: MarkItem, hour: number | undefined): MarkItem {
  if (!item.hours || hour === undefined) return item
  const state = item.hours[hour] ?? words.LatestState.missing
  return { ...item, word: state.word, tone: state.tone ?? 'plain' }
}

/** Converts a mark to a map point, in the colour of its most severe entity. */
export function pointOf(mark: Mark, layer: Layer, hour?: number): MapPoint {
  const items = mark.items.map(item => at(item, hour))
  const rank = (tone: Tone) => (tonesBySeverity.indexOf(tone) + tonesBySeverity.length + 1) % (tonesBySeverity.length + 1)
  const first = items.reduce((one, other) => (rank(other.tone) < rank(one.tone) ? other : one))
  return {
    id: mark.id, lon: mark.lon, lat: mark.lat, label: items.length === 1 ? first.title : `${layer.word} ${items.length} 件`, tone: first.tone, word: first.word,
    sign: layer.sign, shift: layer.shift,
  }
}
