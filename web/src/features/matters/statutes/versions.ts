import { paperDate } from '@/ui/format'

interface Days { inForceFrom: string, inForceUntil: string | null }

/** The page of one version of a law, opened at an article. */
export const readPath = (law: string, from: string, at?: string) => ({ path: `/statutes/${encodeURIComponent(law)}/${from}`, query: at ? { at } : {} })

/** 2018年1月1日至2026年8月14日 */
export const daysText = ({ inForceFrom, inForceUntil }: Days) =>
  (inForceUntil ? `${paperDate(inForceFrom)}至${paperDate(inForceUntil)}` : `${paperDate(inForceFrom)}起施行`)
