import type { Schemas } from '@/api/served'
import { deadlineEnd } from './clock'
import { DAY, dateText, dueText, shortText, toMillis, type Instant } from './format'
import type { PageAction } from './nextActions'

/** What an entity has passed, whose turn it is, and what follows. */
export type Progress = Schemas['EntityProgress']
export type Turn = Schemas['AwaitedTurn']

const nearDays = [['昨天', -1], ['今天', 0], ['明天', 1]] as const

function nameNearDay(text: string, at: number, now: number) {
  const word = nearDays.find(([, later]) => dateText(now + later * DAY) === dateText(at))?.[0]
  return word ? text.replace(/^\S+/, word) : text
}

/** 今天 14:10, or 11月21日 14:10 for a day that is further away. */
export const momentWord = (at: Instant, now: number) => nameNearDay(shortText(at, now), toMillis(at), now)

/** 今天 14:10 前, 明天内 or 11月21日前. */
export function dueWord(due: Instant, now: number) {
  const text = nameNearDay(dueText(deadlineEnd(due))!, deadlineEnd(due) - 1, now)
  return text + (text.includes(':') ? ' 前' : /^[今明]天$/.test(text) ? '内' : '前')
}

/** The words before a turn's step. A step without an action may be no verb, so it follows a colon. */
export function leadIn(turn: Pick<Turn, 'mine' | 'who' | 'dueAt' | 'act' | 'step' | 'optional'>, now: number) {
  const isLate = turn.dueAt !== null && deadlineEnd(turn.dueAt) < now
  if (turn.optional) return `${turn.mine ? '您' : turn.who}可以${turn.dueAt && !isLate ? `在${dueWord(turn.dueAt, now)}` : ''}`
  const opening = (turn.mine ? '请您' : `待${turn.who}`) + (!turn.dueAt ? '' : !isLate ? `在${dueWord(turn.dueAt, now)}` : turn.mine ? '尽快' : '')
  return turn.act || turn.step === '办理' ? opening : `${opening}办理：`
}

/**
 * Puts the actions in the order of their use: the reader's turns, the page's usual steps, those that issue a paper, the rest, those that end badly, and the
 * refused. One at most is primary: the reader's earliest turn or, where no turns are known or his names no duty, the first usual step.
 */
export function rankActions(acts: readonly PageAction[], turns?: readonly Turn[]): PageAction[] {
  const ownTurns = turns?.filter(turn => turn.mine)
  const awaited = ownTurns?.flatMap(turn => acts.filter(act => act.key === turn.act && !turn.optional)) ?? []
  const usual = ownTurns?.length === 0 ? [] : acts.filter(act => act.primary)
  const primary = [...awaited, ...usual].find(act => !act.refused) ?? awaited[0] ?? usual[0]
  const rankOf = (act: PageAction) =>
    (act === primary ? 0 : act.refused ? 6 : awaited.includes(act) ? 1 : act.danger ? 5 : act.primary ? 2 : act.issues ? 3 : 4)
  return [...acts].sort((a, b) => rankOf(a) - rankOf(b)).map(act => ({ ...act, primary: act === primary }))
}
