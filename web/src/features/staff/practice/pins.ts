import type { Schemas } from '@/api/served'

/** A hot spot as a picture shows it. A hidden fault shows its box too. */
export interface Pin extends Pick<Schemas['HotSpot'], 'at' | 'width' | 'height' | 'kind' | 'name'> {
  place: number
  look: 'open' | 'answered' | 'right' | 'wrong'
}

export const clockText = (seconds: number) => `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, '0')}`
