import type { Tone } from './tone'

export interface TimeLineEntry {
  id: string
  at: string | number
  title: string
  /** Person and unit. */
  who?: string | null
  /** Opinion, cause or text given with the action. */
  reason?: string | null
  /** The path of a page with more details. */
  path?: string | null
  /** Address of the evidence entry. */
  proof?: string | null
  tone?: Tone
}

interface Step { id?: string, at: string, title: string, personName: string, post: string, kind: string, reason?: string | null, path?: string | null }

// Steps that sent a matter back or had to urge it on are highlighted.
const setbackKinds = /escalate|urge|return|sendBack|send-back|doubt|challenged/
const refusalKinds = /uphold|refuse/

/** The server's history entries as lines for display. */
export const historyOf = (steps: readonly Step[]): TimeLineEntry[] => steps.map((step, at) => ({
  id: step.id ?? `${step.at}-${at}`, at: step.at, title: step.title, who: step.post ? `${step.personName} · ${step.post}` : step.personName,
  reason: step.reason, path: step.path, tone: refusalKinds.test(step.kind) ? 'bad' : setbackKinds.test(step.kind) ? 'near' : undefined,
}))
