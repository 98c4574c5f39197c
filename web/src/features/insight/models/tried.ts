import type { Schemas } from '@/api/served'
import { DAY, dateText, toMillis } from '@/ui/format'

/** Settings that are tried, by their keys. The address has them as `P02:0.3,P04:0`. */
export type Pairs = Record<string, number>

export const pairsOf = (text = ''): Pairs =>
  Object.fromEntries(text.split(',').filter(Boolean).map(part => [part.split(':')[0]!, Number(part.split(':')[1])]))

export const pairsText = (pairs: Partial<Pairs>) => Object.entries(pairs).filter(([, value]) => value !== undefined).map(pair => pair.join(':')).join()

export const sum = (known: Schemas['WhatIfKnown']) => known.found + known.unfounded + known.unknown

/** The day from which a tuning is proposed: after the newest version, and with a week for the legal desk. */
export const firstDay = (ruleFrom: string) => dateText(Math.max(toMillis(ruleFrom) + DAY, Date.now() + 7 * DAY))
