import type { Schemas } from '@/api/served'

/** An action that the server offers next on an entity, and why it cannot be taken yet. */
export type NextAct = Schemas['NextAct']

/** One of the next lawful actions as a button. */
export interface FileAct {
  key: string
  word: string
  primary?: boolean
  danger?: boolean
  /** Why it cannot be done now. */
  refused?: string
  /** Address of the form in which that is mended. */
  mendPath?: string
  /** Asked before what cannot be undone; names the object. */
  confirm?: string
}

/** The server's next actions as buttons. A page may add how a button looks; the server alone decides which actions there are, and why one is refused. */
export const buttons = (next: readonly NextAct[] | undefined, looks: Record<string, Partial<FileAct>> = {}): FileAct[] =>
  (next ?? []).map(({ act, word, blocked, mendPath }) => ({ key: act, word, refused: blocked ?? undefined, mendPath: mendPath ?? undefined, ...looks[act] }))
