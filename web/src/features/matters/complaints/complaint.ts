import { shallowReactive } from 'vue'
import type { Answer, EntityOf } from '@/api/served'
import { words } from '@/api/words'
import { dayText, fullText, shortText, type Instant } from '@/ui/format'

export type Complaint = EntityOf<`/api/complaints/${string}`>
export type Beside = Answer<`/api/complaints/${string}/beside`>
export type Progress = Answer<`/api/complaints/${string}/progress`>
export type Proposal = Answer<`/api/complaints/${string}/proposal`>

/** The informant's code of each complaint that was entered in this window. The server returns the code only once. */
export const codesGiven = shallowReactive(new Map<string, string>())

/** The source that was chosen while each complaint was entered in this window. The acceptance form starts with that source. */
export const sourcesChosen = new Map<string, string>()

/** Formats a deadline, omitting the time if the deadline is the end of a day. */
export const lastText = (at: Instant) => (fullText(at).slice(11, 16) === '23:59' ? dayText(at) : shortText(at))

/** A picker returns the start of the day if no time was chosen. As a deadline, that value is moved to the end of the day. */
export const wholeDay = (at?: string | null) => at?.replace('T00:00:00+', 'T23:59:59+')

/** Names the deadline that currently applies to the complaint. */
export function dueWord(one: Complaint) {
  if (one.outerDueAt && one.dueAt === one.outerDueAt) return ['cityLine', 'hotline'].includes(one.channel) ? '热线期限' : '交办期限'
  return one.state === 'received' ? '受理期限' : '答复期限'
}

export const channelWord = (one: Complaint) => words.Channel[one.channel].word
