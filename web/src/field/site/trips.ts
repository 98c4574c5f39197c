import { computed } from 'vue'
import { byItself, get } from '@/api/client'
import type { Answer, Schemas } from '@/api/served'
import { dateText, toMillis } from '@/ui/format'
import { now } from '../link/clock'
import { online, signedOut } from '../link/link'
import { say } from '../ui/feedback'
import { shelved } from '../vault/shelved'
import { reportsOnly, stage } from '../vault/vault'

export type Trip = Schemas['ReadTripsTrip']
export type Rules = Schemas['TrackRules']
export type Message = Schemas['ReadOutingMessage']

const storedTrips = shelved<Answer<'/api/outings/mine'> | null>('site.trips', null)
const storedMessages = shelved<Record<string, Message[]>>('site.messages', {})

/** The tasks that the officer is out on, as of the last contact. */
export const trips = computed(() => storedTrips.now.value?.trips ?? [])
export const rules = computed(() => storedTrips.now.value?.rules)
export const messagesOf = (taskId: string) => storedMessages.now.value[taskId] ?? []

export const linked = () => stage.value === 'open' && !reportsOnly.value && online.value && !signedOut.value
export const isOver = (trip: Trip) => trip.endsAt !== null && toMillis(trip.endsAt) < now()

/** Whether a trip is planned for today or earlier, and has no feedback yet. */
export const isDue = (trip: Trip) => trip.endsAt === null && (trip.visitOn ?? '') <= dateText(now())

// Requests that the app makes automatically do not keep a session alive.
const inBackground = <T>(request: () => Promise<T>) => new Promise<T>((resolve, reject) => void byItself(() => { request().then(resolve, reject) }))

export const recallTrips = () => Promise.all([storedTrips.change(), storedMessages.change()])

export async function refreshTrips() {
  const fresh = await inBackground(() => get('/api/outings/mine'))
  await storedTrips.change(() => fresh)
  await storedMessages.change(all => Object.fromEntries(Object.entries(all).filter(([id]) => fresh.trips.some(trip => trip.id === id))))
}

/** Fetches the messages of a task, and announces the newest new message from headquarters. */
export async function hear(taskId: string) {
  const { outing } = await inBackground(() => get(`/api/tasks/${taskId}/outing`))
  if (!outing) return
  await storedMessages.change(all => {
    const fresh = outing.messages.filter(one => !all[taskId]?.some(known => known.id === one.id))
    const news = fresh.filter(one => one.side === 'headquarters').pop()
    if (news) { say(`${news.personName}：${news.text}`); navigator.vibrate?.(200) }
    return fresh.length ? { ...all, [taskId]: outing.messages } : all
  })
}
