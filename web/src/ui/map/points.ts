import type { Tone } from '../tone'

/** A place on the map. Longitude and latitude in degrees, CGCS2000 (EPSG:4490), drawn as WGS-84. */
export interface MapPoint {
  id: string
  lon: number
  lat: number
  label: string
  tone?: Tone
  /** Word of its state, shown with the label when selected. */
  word?: string
  /** One character in a square instead of a dot, for something located at a source. */
  sign?: string
  /** A number on its own colour instead of a dot, such as a station's index. A badge of a higher level is drawn over the others; a badge without a level is
   * below all. */
  badge?: { text: string, background: string, color: string, level?: number }
  /** A shape that shows its name only while selected: a dot, a hollow dot, or a diamond with a number. A `caption` is the label itself in a frame. */
  shape?: 'dot' | 'hollow' | 'diamond' | 'caption'
  figure?: string
  /** The sign's offset from its position, in pixels, so that the source stays visible. */
  shift?: [right: number, up: number]
}

/** An area with a name, such as a grid. Its rings, outer ones and holes alike, are longitude and latitude in degrees. With a tone it is filled. */
export interface MapArea { id: string, name: string, rings: readonly (readonly [number, number])[][], tone?: Tone, faint?: boolean }

/** A line on the map: a reach of a river, or in a colour of its own a piece of a track. Corners are longitude and latitude in degrees. */
export interface MapLine { name: string, corners: readonly (readonly [number, number])[], strong?: boolean, colour?: string }

export const toneColours: Record<Tone, string> = {
  plain: '#55605b', accent: '#1f6f5c', good: '#2e8b57', near: '#c98a00', bad: '#c0392b', paused: '#8b948f', blue: '#2f6fb7', orange: '#d9730d',
}

/** Points with these tones are drawn over the others. */
export const troubled: readonly Tone[] = ['bad', 'orange', 'near']
