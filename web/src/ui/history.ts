import type { Tone } from './tone'

export interface TimeLineEntry {
  id: string
  at: string | number
  title: string
  /** Person and unit. */
  who?: string | null
  /** Opinion, cause or text given with the action. */
  reason?: string | null
  /** Page with more. */
  path?: string | null
  /** Address of the evidence entry. */
  proof?: string | null
  tone?: Tone
}

interface Step { id?: string, at: string, title: string, personName: string, post: string, kind: string, reason?: string | null, path?: string | null }

// What went backwards or had to be pushed stands out from the usual way.
const pushed = /escalate|urge|return|sendBack|send-back|doubt|challenged/
const turnedDown = /uphold|refuse/

/** The server's history entries as lines for display. */
export const historyOf = (steps: readonly Step[]): TimeLineEntry[] => steps.map((step, at) => ({
  id: step.id ?? `${step.at}-${at}`, at: step.at, title: step.title, who: step.post ? `${step.personName} · ${step.post}` : step.personName,
  reason: step.reason, path: step.path, tone: turnedDown.test(step.kind) ? 'bad' : pushed.test(step.kind) ? 'near' : undefined,
}))
