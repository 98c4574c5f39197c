import { computed, watch } from 'vue'
import { now } from '../link/clock'
import { findPlace, here } from '../link/place'
import { letters, onTrackOver, put, send, type Letter } from '../sending/letters'
import { pack } from '../tasks/pack'
import { complain, say } from '../ui/feedback'
import { newId } from '../vault/seal'
import { shelved } from '../vault/shelved'
import { stage } from '../vault/vault'
import { extend, isWorth, type Fix } from './lines'
import { hear, isDue, isOver, linked, recallTrips, refreshTrips, rules, trips } from './trips'

/** A track that somebody forgot ends by itself, also where no server says that the task is over. */
const longest = 12 * 3_600_000
const [beat, stretchTime, stretchPoints] = [10_000, 55_000, 200]

/** The switch, with the stretch that is not yet among the letters. */
export interface Running { taskId: string, since: number, id: string, points: Fix[] }
const running = shelved<Running | null>('site.running', null)
const sketches = shelved<Record<string, Fix[][]>>('site.sketches', {})

/** Id of the task whose track is switched on. */
export const recording = computed(() => running.now.value?.taskId)

export function sketchOf(taskId: string) {
  const lines = sketches.now.value[taskId] ?? []
  return rules.value && recording.value === taskId ? extend(lines, running.now.value!.points, rules.value) : lines
}

/** Points that the server does not have yet. */
export const unsentPoints = computed(() =>
  letters.now.value.reduce((sum, letter) => sum + (letter.kind === 'track' ? letter.points.length : 0), running.now.value?.points.length ?? 0))

export const stretchOf = ({ id, taskId, points }: Running): Letter => ({ id, taskId, at: now(), kind: 'track', points })

// The last point since the app is on the screen.
let last: Fix | undefined

// A crash between the two writes leaves the stretch in both places under one id; the start closes it again before it can grow.
async function close(state: Running | null) {
  if (!state?.points.length) return state
  const { taskId, points } = state
  await put(stretchOf(state))
  await sketches.change(all => ({ ...all, [taskId]: extend(all[taskId] ?? [], points, rules.value!) }))
  return { ...state, id: newId(), points: [] }
}

/** Switches the track on for a task, and off for any other; without a task, off. */
export async function record(taskId?: string) {
  last = undefined
  await running.change(async state => {
    await close(state)
    return taskId ? { taskId, since: now(), id: newId(), points: [] } : null
  })
  if (taskId) { findPlace(); ask() }
  void send()
}

async function stop(taskId: string) {
  if (recording.value !== taskId) return
  await record()
  say('这项任务不再记录位置，轨迹已关闭。', true)
}
onTrackOver(taskId => void stop(taskId))

function inTime() {
  const trip = trips.value.find(one => one.id === recording.value)
  return !!trip && !isOver(trip) && now() - running.now.value!.since < longest
}

function take({ longitude, latitude, accuracy }: Pick<Fix, 'longitude' | 'latitude' | 'accuracy'>) {
  if (stage.value !== 'open' || document.hidden || !inTime()) return
  const fix = { longitude, latitude, accuracy: Math.round(accuracy), at: now(), resumed: !last }
  if (!isWorth(fix, last, rules.value!)) return
  last = fix
  running.change(state => {
    const longer = state && { ...state, points: [...state.points, fix] }
    return longer && longer.points.length >= stretchPoints ? close(longer) : longer
  }).catch(complain)
}

// Only a fresh place is recorded: repeating the old one would hide that the signal is gone.
const ask = () =>
  navigator.geolocation?.getCurrentPosition(({ coords }) => take(coords), () => {}, { enableHighAccuracy: true, maximumAge: 5000, timeout: beat })
watch(here, place => { if (place) take(place) })

document.addEventListener('visibilitychange', () => {
  last = undefined
  if (document.hidden && stage.value === 'open') void running.change(close).then(send)
})

async function listen() {
  for (const trip of trips.value) if (linked() && (isDue(trip) || trip.endsAt || trip.id === recording.value)) await hear(trip.id)
}

async function refresh() {
  await send()
  await refreshTrips()
  await sketches.change(all => Object.fromEntries(Object.entries(all).filter(([id]) => trips.value.some(trip => trip.id === id))))
  await listen()
}

let beats = 0
async function pulse() {
  if (stage.value !== 'open' || document.hidden) return
  const state = running.now.value
  if (state && !inTime()) await stop(state.taskId)
  else if (state) {
    if (!last || now() - last.at >= rules.value!.everySeconds * 1000) ask()
    if (state.points.length && now() - state.points[0]!.at >= stretchTime) await running.change(close)
  }
  await send()
  // What is on the phone does until the next time.
  if (linked() && ++beats % 3 === 0) await (beats % 30 === 0 ? refresh() : listen()).catch(() => {})
}
setInterval(() => void pulse(), beat)

let recalled: Promise<unknown> = Promise.resolve()
watch(stage, () => {
  last = undefined
  if (stage.value !== 'open') return
  recalled = Promise.all([recallTrips(), letters.change(), sketches.change()]).then(() => running.change(close))
    .then(() => { if (recording.value) findPlace() })
}, { immediate: true, flush: 'sync' })

watch([linked, () => pack.value?.tasks.map(task => task.id + task.state).join()], async () => {
  await recalled
  if (linked()) await refresh().catch(() => {})
})
