import { shallowRef } from 'vue'

export interface Point { longitude: number, latitude: number }

/** Where the phone was last found: degrees, accuracy in metres, and the time of the fix in Unix milliseconds. */
export const here = shallowRef<Point & { accuracy: number, at: number }>()
let watchId: number | undefined
let foundAt = 0

/** Starts watching the phone's position. This sends nothing from the phone. */
export function findPlace() {
  watchId ??= navigator.geolocation?.watchPosition(({ coords: { longitude, latitude, accuracy }, timestamp }) => {
    here.value = { longitude, latitude, accuracy, at: timestamp }
    foundAt = Date.now()
  }, () => {}, { enableHighAccuracy: true, maximumAge: 10_000 })
}

// A stationary phone receives no new position, but a phone that was in a pocket for an hour must not use its old position.
document.addEventListener('visibilitychange', () => {
  if (watchId === undefined || document.hidden) return
  navigator.geolocation.clearWatch(watchId)
  watchId = undefined
  if (Date.now() - foundAt > 300_000) here.value = undefined
  findPlace()
})

/** Metres between two places, as the crow flies. */
export function metres(from: Point, to: Point) {
  const rad = (degrees: number) => degrees * Math.PI / 180
  const [up, across] = [Math.sin(rad(to.latitude - from.latitude) / 2), Math.sin(rad(to.longitude - from.longitude) / 2)]
  return 2 * 6_371_000 * Math.asin(Math.sqrt(up * up + Math.cos(rad(from.latitude)) * Math.cos(rad(to.latitude)) * across * across))
}

export const distanceText = (length: number) => length < 950 ? `${Math.round(length / 10) * 10} 米` : `${Math.round(length / 1000)} 公里`
