import Dexie, { type Table } from 'dexie'
import type { Schemas } from '@/api/served'
import { reconnecting } from './connection'
import type { Bytes } from './seal'

/** A notebook as it lies on the phone. Nothing here is secret: it is what sending needs, and sending needs no key. */
export interface NotebookRow {
  id: string
  taskId: string
  taskNumber: string
  /** Whether it writes the record, or goes along beside the one that does. */
  writes: boolean
  /** It was begun without a task (现场发现). */
  found?: boolean
  begunAt: number
  /** What the server is sent first: order, the key wrapped for the server, the phone's signature. */
  cover: Schemas['OpenNotebookCover']
  /** Its key, sealed by that of this vault. */
  vaultId: string
  key: Bytes
  /** Notes written, and the hash of the last. */
  count: number
  head: string
  closed: boolean
  /** Closed without a record: the visit is still to be made. */
  abandoned?: boolean
  standing?: Omit<Schemas['IntakeNotebookStatus'], 'confirmed'>
  /** Why the server does not take it. */
  refused?: string
  /** That was no fault of the notebook. */
  temporary?: boolean
  /** The refused notebook of which it is the corrected copy. */
  replaces?: string
  /** Checked against the installation's key before it was stored here. */
  receipt?: Schemas['SubmitNotebookReceipt']
}

/** 现场发现 was opened and nothing entered: there is nothing to show or to send. */
export const isBlank = (row: NotebookRow) => !!row.found && row.count === 1

export interface NoteRow { notebookId: string, n: number, sealed: Bytes }

export type Medium = Schemas['ExhibitMedium']

export interface FileRow {
  id: string
  notebookId: string
  medium: Medium
  /** Bytes of the whole file; while a recording runs, so far. */
  size: number
  /** Parts that lie on the phone, and how many of them the server has. */
  parts: number
  sent: number
  /** Set once the last part is stored. */
  sha256?: string
  /** The server has a file of the same hash. */
  confirmed?: boolean
  /** Why the server does not take it. */
  refused?: string
  /** That was no fault of the file. */
  temporary?: boolean
  /** What its note will say, sealed. */
  about: Bytes
}

/** A signature that was cut off is simply drawn again. */
export const isUnfinished = (file: FileRow) => !file.sha256 && file.medium !== 'signature'

/** The part with index -1 is a small picture of the file, for the phone alone. */
export interface PartRow { fileId: string, index: number, sha256: string, sealed: Bytes }

/**
 * Everything that the phone keeps. Each write waits for the disk: as browsers write by default, a power cut takes what was called saved.
 * Tables and keys never change, so that a page of the edition before can go on writing beside a new one.
 */
export const store = new Dexie('qingjian-field', { chromeTransactionDurability: 'strict', cache: 'disabled', addons: [reconnecting] }) as Dexie & {
  plain: Table<unknown, string>
  shelf: Table<Bytes, string>
  notebooks: Table<NotebookRow, string>
  notes: Table<NoteRow, [string, number]>
  files: Table<FileRow, string>
  parts: Table<PartRow, [string, number]>
}
store.version(1).stores({ plain: '', shelf: '', notebooks: 'id', notes: '[notebookId+n]', files: 'id, notebookId', parts: '[fileId+index]' })
