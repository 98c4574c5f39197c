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

const mine = shelved<Answer<'/api/outings/mine'> | null>('site.trips', null)
const heard = shelved<Record<string, Message[]>>('site.messages', {})

/** The tasks that the officer is out on, as of the last contact. */
export const trips = computed(() => mine.now.value?.trips ?? [])
export const rules = computed(() => mine.now.value?.rules)
export const messagesOf = (taskId: string) => heard.now.value[taskId] ?? []

export const linked = () => stage.value === 'open' && !reportsOnly.value && online.value && !signedOut.value
export const isOver = (trip: Trip) => trip.endsAt !== null && toMillis(trip.endsAt) < now()

/** Planned for today or before, and not fed back. */
export const isDue = (trip: Trip) => trip.endsAt === null && (trip.visitOn ?? '') <= dateText(now())

// What the app asks by itself does not keep a session alive.
const unasked = <T>(question: () => Promise<T>) => new Promise<T>((resolve, reject) => void byItself(() => { question().then(resolve, reject) }))

export const recallTrips = () => Promise.all([mine.change(), heard.change()])

export async function refreshTrips() {
  const fresh = await unasked(() => get('/api/outings/mine'))
  await mine.change(() => fresh)
  await heard.change(all => Object.fromEntries(Object.entries(all).filter(([id]) => fresh.trips.some(trip => trip.id === id))))
}

/** Fetches the messages of a task, and says what is new from headquarters. */
export async function hear(taskId: string) {
  const { outing } = await unasked(() => get(`/api/tasks/${taskId}/outing`))
  if (!outing) return
  await heard.change(all => {
    const fresh = outing.messages.filter(one => !all[taskId]?.some(known => known.id === one.id))
    const news = fresh.filter(one => one.side === 'headquarters').pop()
    if (news) { say(`${news.personName}：${news.text}`); navigator.vibrate?.(200) }
    return fresh.length ? { ...all, [taskId]: outing.messages } : all
  })
}
