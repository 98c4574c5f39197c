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

/** A track that somebody forgot to switch off ends automatically, even when no server says that the task is over. */
const maxTrackTime = 12 * 3_600_000
const [beatMs, stretchTime, stretchPoints] = [10_000, 55_000, 200]

/** The track that is switched on, with the stretch of points that is not yet queued as a letter. */
export interface Running { taskId: string, since: number, id: string, points: Fix[] }
const runningTrack = shelved<Running | null>('site.running', null)
const sketches = shelved<Record<string, Fix[][]>>('site.sketches', {})

/** Id of the task whose track is switched on. */
export const recording = computed(() => runningTrack.now.value?.taskId)

export function sketchOf(taskId: string) {
  const lines = sketches.now.value[taskId] ?? []
  return rules.value && recording.value === taskId ? extend(lines, runningTrack.now.value!.points, rules.value) : lines
}

/** Points that the server does not have yet. */
export const unsentPoints = computed(() =>
  letters.now.value.reduce((sum, letter) => sum + (letter.kind === 'track' ? letter.points.length : 0), runningTrack.now.value?.points.length ?? 0))

export const stretchOf = ({ id, taskId, points }: Running): Letter => ({ id, taskId, at: now(), kind: 'track', points })

// The last point recorded since the app became visible.
let lastFix: Fix | undefined

// Queues the current stretch. A crash between the two writes leaves it in both places under one id; at startup it is closed again before it can grow.
async function closeStretch(state: Running | null) {
  if (!state?.points.length) return state
  const { taskId, points } = state
  await put(stretchOf(state))
  await sketches.change(all => ({ ...all, [taskId]: extend(all[taskId] ?? [], points, rules.value!) }))
  return { ...state, id: newId(), points: [] }
}

/** Switches the track on for a task, and off for any other. Without a task, switches it off. */
export async function record(taskId?: string) {
  lastFix = undefined
  await runningTrack.change(async state => {
    await closeStretch(state)
    return taskId ? { taskId, since: now(), id: newId(), points: [] } : null
  })
  if (taskId) { findPlace(); requestFix() }
  void send()
}

async function stopTrack(taskId: string) {
  if (recording.value !== taskId) return
  await record()
  say('该任务不再记录位置，轨迹已关闭。', true)
}
onTrackOver(taskId => void stopTrack(taskId))

function mayRecord() {
  const trip = trips.value.find(one => one.id === recording.value)
  return !!trip && !isOver(trip) && now() - runningTrack.now.value!.since < maxTrackTime
}

function recordFix({ longitude, latitude, accuracy }: Pick<Fix, 'longitude' | 'latitude' | 'accuracy'>) {
  if (stage.value !== 'open' || document.hidden || !mayRecord()) return
  const fix = { longitude, latitude, accuracy: Math.round(accuracy), at: now(), resumed: !lastFix }
  if (!isWorth(fix, lastFix, rules.value!)) return
  lastFix = fix
  runningTrack.change(state => {
    const extended = state && { ...state, points: [...state.points, fix] }
    return extended && extended.points.length >= stretchPoints ? closeStretch(extended) : extended
  }).catch(complain)
}

// Only a fresh place is recorded: repeating the old one would hide that the signal is gone.
const requestFix = () =>
  navigator.geolocation?.getCurrentPosition(({ coords }) => recordFix(coords), () => {}, { enableHighAccuracy: true, maximumAge: 5000, timeout: beatMs })
watch(here, place => { if (place) recordFix(place) })

document.addEventListener('visibilitychange', () => {
  lastFix = undefined
  if (document.hidden && stage.value === 'open') void runningTrack.change(closeStretch).then(send)
})

async function fetchMessages() {
  for (const trip of trips.value) if (linked() && (isDue(trip) || trip.endsAt || trip.id === recording.value)) await hear(trip.id)
}

async function refresh() {
  await send()
  await refreshTrips()
  await sketches.change(all => Object.fromEntries(Object.entries(all).filter(([id]) => trips.value.some(trip => trip.id === id))))
  await fetchMessages()
}

let beats = 0
async function onBeat() {
  if (stage.value !== 'open' || document.hidden) return
  const state = runningTrack.now.value
  if (state && !mayRecord()) await stopTrack(state.taskId)
  else if (state) {
    if (!lastFix || now() - lastFix.at >= rules.value!.everySeconds * 1000) requestFix()
    if (state.points.length && now() - state.points[0]!.at >= stretchTime) await runningTrack.change(closeStretch)
  }
  await send()
  // If the request fails, the copy on the phone is used until the next attempt.
  if (linked() && ++beats % 3 === 0) await (beats % 30 === 0 ? refresh() : fetchMessages()).catch(() => {})
}
setInterval(() => void onBeat(), beatMs)

let stateLoaded: Promise<unknown> = Promise.resolve()
watch(stage, () => {
  lastFix = undefined
  if (stage.value !== 'open') return
  stateLoaded = Promise.all([recallTrips(), letters.change(), sketches.change()]).then(() => runningTrack.change(closeStretch))
    .then(() => { if (recording.value) findPlace() })
}, { immediate: true, flush: 'sync' })

watch([linked, () => pack.value?.tasks.map(task => task.id + task.state).join()], async () => {
  await stateLoaded
  if (linked()) await refresh().catch(() => {})
})
