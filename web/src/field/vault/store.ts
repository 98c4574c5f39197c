import Dexie, { type Table } from 'dexie'
import type { Schemas } from '@/api/served'
import { reconnecting } from './connection'
import type { Bytes } from './seal'

/** A notebook as stored on the phone. Nothing here is secret: the row holds what sending needs, and sending needs no key. */
export interface NotebookRow {
  id: string
  taskId: string
  taskNumber: string
  /** Whether this notebook writes the record, or only assists the notebook that does. */
  writes: boolean
  /** Whether the notebook was begun without a task (现场发现). */
  found?: boolean
  begunAt: number
  /** The data sent to the server first: the order, the key wrapped for the server, and the phone's signature. */
  cover: Schemas['OpenNotebookCover']
  /** The notebook's key is encrypted with the key of the vault that has this id. */
  vaultId: string
  key: Bytes
  /** Notes written, and the hash of the last. */
  count: number
  head: string
  closed: boolean
  /** Closed without a record: the visit is still to be made. */
  abandoned?: boolean
  standing?: Omit<Schemas['IntakeNotebookStatus'], 'confirmed'>
  /** The reason why the server refuses the file. */
  refused?: string
  /** Whether the refusal was not caused by the notebook itself. */
  temporary?: boolean
  /** The id of the refused notebook of which this notebook is the corrected copy. */
  replaces?: string
  /** The server's receipt, verified against the installation's key before it was stored here. */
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
  /** The size of the whole file in bytes; during a recording, the size so far. */
  size: number
  /** The number of parts stored on the phone, and how many of them the server has. */
  parts: number
  sent: number
  /** Set once the last part is stored. */
  sha256?: string
  /** The server has a file of the same hash. */
  confirmed?: boolean
  /** The reason why the server refuses the file. */
  refused?: string
  /** Whether the refusal was not caused by the file itself. */
  temporary?: boolean
  /** The encrypted content of the file's future note. */
  about: Bytes
}

/** A signature that was cut off is simply drawn again. */
export const isUnfinished = (file: FileRow) => !file.sha256 && file.medium !== 'signature'

/** The part with index -1 is a thumbnail of the file, used only on the phone. */
export interface PartRow { fileId: string, index: number, sha256: string, sealed: Bytes }

/** The phone's database. Each write waits for the disk, because with the browsers' default a power cut loses data reported as saved. Tables and keys never
 * change, so that a page of the previous version can go on writing beside a new one. */
export const store = new Dexie('qingjian-field', { chromeTransactionDurability: 'strict', cache: 'disabled', addons: [reconnecting] }) as Dexie & {
  plain: Table<unknown, string>
  shelf: Table<Bytes, string>
  notebooks: Table<NotebookRow, string>
  notes: Table<NoteRow, [string, number]>
  files: Table<FileRow, string>
  parts: Table<PartRow, [string, number]>
}
store.version(1).stores({ plain: '', shelf: '', notebooks: 'id', notes: '[notebookId+n]', files: 'id, notebookId', parts: '[fileId+index]' })
