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
  /** How it stood in each hour of the day, where that is known. */
  hours?: readonly StateWord[]
}

/** What lies at one place of a layer. */
export interface Mark { id: string, lon: number, lat: number, items: MarkItem[] }

export interface Layer {
  key: string
  word: string
  /** The sign on the map. */
  sign: string
  duty: string
  /** Beside the source it belongs to, in pixels, so that both are seen. */
  shift: [right: number, up: number]
  read: (division: string | undefined, day: string | undefined) => Promise<{ marks: Mark[], withoutPlace: number, day?: string }>
}

/** Puts together what lies at the same place. */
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

const matters = (key: string, word: string, sign: string, shift: [number, number], duty = 'readClues'): Layer => ({
  key, word, sign, shift, duty,
  async read(division) {
    const layer = await get(`/api/sources/map/layers/${key}`, { division })
    const found = layer.marks.map(mark => ({ lon: mark.longitude, lat: mark.latitude, item: { ...mark, word: mark.state } }))
    return { marks: gather(key, found), withoutPlace: layer.withoutPlace }
  },
})

const sourcesOf = (key: string, word: string, sign: string): Layer => ({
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
  async read(division, asked) {
    const { day, outlets } = await get('/api/readings/latest/hours', { division, day: asked })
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
  matters('clues', '线索', '线', [14, 12]),
  matters('complaints', '投诉举报', '诉', [0, -16], 'readCases'),
  matters('tasks', '任务', '任', [-14, 12]),
  matters('officers', '执法人员', '人', [-18, -8], 'readCases'),
  matters('winds', '风', '风', [18, -8], 'readReadings'),
  matters('sites', '环境质量点位', '站', [0, 0], 'readReports'),
  sourcesOf('river-outfall', '入河排污口', '口'),
  sourcesOf('building-site', '施工工地', '工'),
  sourcesOf('restaurant', '餐饮单位', '餐'),
  sourcesOf('water-source', '饮用水水源地', '水'),
  sourcesOf('reserve', '自然保护地', '保'),
]

const grave: Tone[] = ['bad', 'orange', 'near', 'blue', 'accent']

/** An entity as it stood in an hour of the day; as it is now when no hour is given. */
export function at(item: MarkItem, hour: number | undefined): MarkItem {
  if (!item.hours || hour === undefined) return item
  const state = item.hours[hour] ?? words.LatestState.missing
  return { ...item, word: state.word, tone: state.tone ?? 'plain' }
}

/** A mark as the map draws it, in the colour of the gravest entity there. */
export function pointOf(mark: Mark, layer: Layer, hour?: number): MapPoint {
  const items = mark.items.map(item => at(item, hour))
  const rank = (tone: Tone) => (grave.indexOf(tone) + grave.length + 1) % (grave.length + 1)
  const first = items.reduce((one, other) => (rank(other.tone) < rank(one.tone) ? other : one))
  return {
    id: mark.id, lon: mark.lon, lat: mark.lat, label: items.length === 1 ? first.title : `${layer.word} ${items.length} 件`, tone: first.tone, word: first.word,
    sign: layer.sign, shift: layer.shift,
  }
}
