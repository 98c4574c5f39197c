import type { Schemas } from '@/api/served'
import { words } from '@/api/words'

export const taskStates = words.TaskState

export const priorities = words.TaskPriority

export type TaskFileView = Schemas['ReadTaskTaskFile']

/** A position in degrees, with its accuracy in metres. The values are null if the device cannot or may not report them. */
export interface Whereabouts { longitude: number | null, latitude: number | null, accuracy: number | null }
const unknownPosition: Whereabouts = { longitude: null, latitude: null, accuracy: null }

/** Reads the device's position. Never waits longer than eight seconds. */
export const whereAmI = () => new Promise<Whereabouts>(done => {
  if (!('geolocation' in navigator)) return done(unknownPosition)
  navigator.geolocation.getCurrentPosition(
    ({ coords }) => done({ longitude: coords.longitude, latitude: coords.latitude, accuracy: coords.accuracy }),
    () => done(unknownPosition), { enableHighAccuracy: true, timeout: 8000, maximumAge: 60_000 })
})
