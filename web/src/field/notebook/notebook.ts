import { computed, shallowRef } from 'vue'
import { formProposed } from '@/features/cases/ordinary/party'
import type { FormAnswer, FormDefinition } from '@/ui/answers'
import { isoText } from '@/ui/format'
import { clocks, now } from '../link/clock'
import { here } from '../link/place'
import { formOf, type Job, type Pack } from '../tasks/pack'
import { Hindrance } from '../ui/feedback'
import { inTurn } from '../vault/inTurn'
import { asNote } from '../vault/room'
import { digest, keyOf, newId, random, seal, textOf, unseal, utf8 } from '../vault/seal'
import { keep, kept } from '../vault/shelf'
import { isUnfinished, store, type NotebookRow } from '../vault/store'
import { phone, signed, vault, vaultKey, wrapped } from '../vault/vault'
import { readNotes, type Content, type Note, type Said } from './notes'

/** The task as it was on arrival, because a later pack may no longer contain it. */
export interface Setting {
  job: Job
  recordTitle: string
  publicAddress: string
  cards: Pack['cards']
  /** Set when the notebook has no task, and `job` is a placeholder. */
  found?: true
}

/** Builds and encrypts the next note of a notebook. A note copied from another notebook keeps its own time and place. */
export async function sealNote(key: CryptoKey, { id, count, head }: Pick<NotebookRow, 'id' | 'count' | 'head'>, said: Said) {
  const fix = here.value ? { ...here.value, at: isoText(here.value.at) } : null
  const at = isoText(now())
  const note: Note = { n: count + 1, prev: head, at, clock: clocks(), fix, ...said }
  const bytes = utf8(JSON.stringify(note))
  return { note, hash: await digest(bytes), row: { notebookId: id, n: note.n, sealed: await seal(key, bytes, `${id}:${note.n}`) } }
}

/** The notes that this phone takes on one visit. Notes are only ever appended; each is on the disk before the page shows it. */
export class Notebook {
  private readonly notes = shallowRef<Note[]>([])
  private queue: Promise<unknown> = Promise.resolve()
  private checklist: FormDefinition | undefined
  private readonly read = computed(() => readNotes(this.notes.value))

  constructor(readonly id: string, readonly writes: boolean, readonly key: CryptoKey, public setting: Setting) {}

  get visit() { return this.read.value }
  get form() { return this.checklist ??= formOf(this.notes.value[0]!.arrival!.form) }
  /** Whether the visit goes through its checklist. The general list is only offered, because most of it may not concern the place. */
  get followsForm() { return !!this.form && (this.form.id !== 'CK-GEN' || this.form.items.some(question => question.key)) }
  get colleague() { return this.setting.job.crew.find(one => one.personId !== phone.value!.personId)! }

  /** Reads the notes that are not yet in memory: all of them at first, later those added by another tab. */
  async catchUp() {
    const rows = await store.notes.where('[notebookId+n]').between([this.id, this.notes.value.length + 1], [this.id, Infinity]).toArray()
    const newNotes = await Promise.all(rows.map(async row => JSON.parse(textOf(await unseal(this.key, row.sealed, `${this.id}:${row.n}`))) as Note))
    if (newNotes.length > 0) this.notes.value = [...this.notes.value, ...newNotes]
  }

  /** Adds a note. `make` runs when the queue reaches it, and so sees all earlier notes; if it returns undefined, nothing is added. `along` is written in the
   * same transaction, and `guard` decides what happens to the note when the phone is full. */
  add(make: () => Said | undefined, along?: () => Promise<unknown>, guard = asNote): Promise<void> {
    const appendNote = async () => {
      await this.catchUp()
      const row = (await store.notebooks.get(this.id))!
      const said = make()
      if (!said) return
      if (row.closed) throw new Hindrance('该记录已封存，无法修改。')
      if (said.closed && await store.files.where({ notebookId: this.id }).filter(isUnfinished).count() > 0)
        throw new Hindrance('还有照片、录像或录音未保存完毕。请先到“证据”中处理。')
      const next = await sealNote(this.key, row, said)
      const { signatures } = this.visit
      if (signatures.length > 0 && !along && !said.abandoned && readNotes([...this.notes.value, next.note]).signatures.length === 0
        && !confirm(`已有 ${signatures.length} 人签字。修改后须重新阅读全文并签字，是否修改？`)) return
      await guard(() => store.transaction('rw', [store.notebooks, store.notes, store.files, store.parts], async () => {
        await along?.()
        await store.notes.add(next.row)
        await store.notebooks.update(this.id, { count: next.note.n, head: next.hash, closed: said.closed === true, abandoned: !!said.abandoned })
      }))
      this.notes.value = [...this.notes.value, next.note]
    }
    const done = this.queue.then(() => inTurn(`notebook ${this.id}`, appendNote))
    this.queue = done.catch(() => {})
    return done
  }

  /** Gives a notebook without a task its name and crew, once these are known. */
  async resettle(setting: Setting) {
    await keep(`setting ${this.id}`, setting)
    this.setting = setting
  }

  /** Settles when every queued note has been processed. */
  settled() { return this.queue }

  /** Changes fields of the record. Unchanged fields are not written to a note. */
  write(change: (content: Content) => Partial<Content>) {
    return this.add(() => {
      const { content } = this.visit
      const changedFields = Object.entries(change(content)).filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(content[name as keyof Content]))
      return changedFields.length > 0 ? { write: Object.fromEntries(changedFields) } : undefined
    })
  }

  /** A change that depends on the answer so far is given as a function, which is called when the queue reaches it. */
  answer(itemId: string, change: Partial<FormAnswer> | ((before: FormAnswer) => Partial<FormAnswer>)) {
    return this.add(() => {
      const before = this.visit.content.answers.find(one => one.itemId === itemId) ?? { itemId, answer: '', note: '' }
      const answer = { ...before, ...typeof change === 'function' ? change(before) : change }
      return JSON.stringify(answer) === JSON.stringify(before) ? undefined : { answer }
    })
  }
}

const openNotebooks = new Map<string, Promise<Notebook>>()

async function load(id: string) {
  const row = await store.notebooks.get(id)
  if (!row) throw new Hindrance('本机无该记录。')
  if (row.vaultId !== vault.value?.id) throw new Hindrance('该记录使用旧密钥加密，无法在手机上查看。记录仍正常上传，可在电脑端“现场记录”中查看。')
  const book = new Notebook(id, row.writes, await keyOf(await unseal(vaultKey(), row.key, id)), (await kept<Setting>(`setting ${id}`))!)
  await book.catchUp()
  return book
}

export function openNotebook(id: string) {
  if (!openNotebooks.has(id)) openNotebooks.set(id, load(id).catch((thrown: unknown) => { openNotebooks.delete(id); throw thrown }))
  return openNotebooks.get(id)!
}

/** The notebook's own key is wrapped twice: for this vault, and for the server, so that the server can decrypt the data left on a locked-out phone. */
export async function emptyNotebook(id: string, setting: Setting, writes: boolean) {
  const [{ job }, secret, me] = [setting, random(32), phone.value!]
  const key = await wrapped(secret)
  const signature = await signed([id, writes ? 'writes' : 'assists', job.orderSeal, key].join('\n'))
  await keep(`setting ${id}`, setting)
  const row: NotebookRow = {
    id, taskId: job.id, taskNumber: job.number, writes, begunAt: now(), vaultId: vault.value!.id, key: await seal(vaultKey(), secret, id),
    cover: { phoneId: me.id, writes, order: job.order, orderSeal: job.orderSeal, key, signature }, count: 0, head: id, closed: false,
  }
  return { row, key: await keyOf(secret) }
}

export async function startNotebook(id: string, setting: Setting, writes: boolean, said: Said) {
  const empty = await emptyNotebook(id, setting, writes)
  const first = await sealNote(empty.key, empty.row, said)
  const row = { ...empty.row, count: 1, head: first.hash, found: !!said.sighted }
  await asNote(() => store.transaction('rw', store.notebooks, store.notes, () => Promise.all([store.notebooks.add(row), store.notes.add(first.row)])))
  return id
}

/** 到场, on a task. */
export function beginNotebook(pack: Pack, job: Job, writes: boolean) {
  const cards = pack.cards.filter(card => job.crew.some(one => one.personId === card.personId))
  const setting = { job, recordTitle: pack.recordTitle, publicAddress: pack.publicAddress, cards }
  const { partyForm, creditCode = '', partyName: name = '' } = job.known
  const write = { ...job.known, partyForm: partyForm ?? formProposed({ creditCode, name }) ?? null }
  return startNotebook(newId(), setting, writes, { arrival: { form: pack.forms[job.form ?? ''] ?? null }, write })
}
