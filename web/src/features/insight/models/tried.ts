import type { Schemas } from '@/api/served'
import { DAY, dateText, toMillis } from '@/ui/format'

/** Trial settings by key. The URL stores them as `P02:0.3,P04:0`. */
export type Pairs = Record<string, number>

export const pairsOf = (text = ''): Pairs =>
  Object.fromEntries(text.split(',').filter(Boolean).map(part => [part.split(':')[0]!, Number(part.split(':')[1])]))

export const pairsText = (pairs: Partial<Pairs>) => Object.entries(pairs).filter(([, value]) => value !== undefined).map(pair => pair.join(':')).join()

export const sum = (known: Schemas['WhatIfKnown']) => known.found + known.unfounded + known.unknown

/** The proposed first day of a tuning: after the newest rule version, and leaving a week for the legal desk. */
export const firstDay = (ruleFrom: string) => dateText(Math.max(toMillis(ruleFrom) + DAY, Date.now() + 7 * DAY))
