import type { Schemas } from '@/api/served'
import { isWrongCode } from '@/ui/creditCode'
import { dateText, toMillis } from '@/ui/format'
import { now } from '../link/clock'
import { here } from '../link/place'
import { isMistyped } from '../notebook/lacks'
import { startNotebook, type Notebook, type Setting } from '../notebook/notebook'
import { listed, type Content, type Visit } from '../notebook/notes'
import { drafted, ended } from '../notebook/sentences'
import { remove } from '../sending/outbox'
import { pack, type Job, type Pack } from '../tasks/pack'
import { Hindrance } from '../ui/feedback'
import { digest, newId, utf8 } from '../vault/seal'
import { isBlank, store } from '../vault/store'
import { phone, reportsOnly, vault } from '../vault/vault'
import { countyAt } from './near'
import { area } from './surroundings'

export type Seen = Schemas['FieldNoteSightingDetails']
type Card = Pack['cards'][number]

export const unnamed = '现场发现'

/** The officers whose certificates are valid today. */
export const cards = () => (pack.value?.cards ?? []).filter(card => !card.lapsed && card.until >= dateText(now()))
export const ownCard = () => cards().find(card => card.personId === phone.value?.personId)

/** The other officers, those of the user's own unit first. */
export function colleagues() {
  const unit = ownCard()?.unit
  return cards().filter(card => card.personId !== phone.value?.personId).sort((one, other) => Number(other.unit === unit) - Number(one.unit === unit))
}

/** The placeholder task of a notebook that has no task. The server derives the same id, and creates the task when a head approves. */
export const orderOf = async (writerId: string) =>
  ({ id: (await digest(utf8(`task:${writerId}`))).slice(0, 32), order: writerId, orderSeal: `found:${writerId}` })

async function settingOf(writerId: string, crew: Card[] = [], jobOverrides: Partial<Job> = {}): Promise<Setting> {
  const job: Job = {
    ...await orderOf(writerId), number: unnamed, state: 'onSite', version: 0, title: '', facts: '', instruction: null,
    target: unnamed, enterpriseId: null, longitude: null, latitude: null, visitOn: dateText(now()), dueAt: null, priority: 'normal',
    agency: area.value?.counties[0]?.agency ?? '生态环境局', crew: crew.map(({ personId, name, certificate, unit }) => ({ personId, name, certificate, unit })),
    form: null, known: {}, record: null, door: null, look: null, outlets: [], cause: null, outer: null,
    recused: null, unsigned: null, ...jobOverrides,
  }
  return { job, recordTitle: pack.value?.recordTitle ?? '', publicAddress: pack.value?.publicAddress ?? '', cards: crew, found: true }
}

/** Begins a notebook without a task and returns its id. Notebooks that were opened earlier and left empty are deleted. */
export async function beginSighting() {
  for (const row of await store.notebooks.filter(isBlank).toArray()) {
    // The notebook's first file was interrupted, and the page offers to complete it.
    if (row.vaultId === vault.value?.id && await store.files.where({ notebookId: row.id }).count() > 0) return row.id
    await remove(row.id)
  }
  const id = newId()
  const sighted: Seen = { division: '', enterpriseId: null, element: '', matter: '', secondId: null, urgency: '', byGridWorker: reportsOnly.value }
  return startNotebook(id, await settingOf(id), true, { arrival: { form: null }, sighted })
}

/** The notebook of the second officer, who has scanned the code of the first. */
export async function joinSighting(writerId: string, personId: string) {
  const [first, me] = [cards().find(card => card.personId === personId), ownCard()]
  if (!first || !me) throw new Hindrance('本机名册中无两名人员今日有效的执法证。请在同事的手机上拍摄两人亮证照片。')
  return startNotebook(newId(), await settingOf(writerId, [first, me]), false, { arrival: { form: null } })
}

/** The position where the sighting was noted. It does not change, however far the officer drives before finishing. */
export const pointOf = ({ content: { longitude, latitude } }: Visit) => longitude === null || latitude === null ? undefined : { longitude, latitude }

export const position = () => here.value ? { longitude: here.value.longitude, latitude: here.value.latitude, accuracy: here.value.accuracy } : {}

/** The phone's position, during the first minutes of a sighting only. Later the writer may be at home, and has to request the position explicitly. */
export const stillHere = (visit: Visit) => now() - toMillis(visit.startedAt) < 5 * 60_000 ? here.value : undefined

/** Notes a change. The first one that is made on site with a position also fixes position and county. */
export const note = (book: Notebook, seen: Partial<Seen>, write: Partial<Content> = {}) => book.add(() => {
  const [sighted, at] = [{ ...book.visit.sighted!, ...seen }, pointOf(book.visit)]
  sighted.division ||= countyAt(area.value?.counties ?? [], 'longitude' in write ? here.value : at ?? stillHere(book.visit), area.value?.sources)
  return { sighted, write: { ...!at && stillHere(book.visit) ? position() : {}, ...write } }
})

/** A message saying what a clue still lacks; undefined when it is complete. */
export function lackOfClue(visit: Visit) {
  const { content, sighted } = visit
  if (!content.place) return '请填写详细地点，以便查找。'
  if (!sighted!.division && area.value?.counties.length) return '请选择区县。'
  if (!sighted!.matter && listed(visit).length === 0) return '请拍摄照片或简要描述现场情况。'
  if (isWrongCode(content.creditCode)) return '信用代码不正确，请对照营业执照改正，或暂不填写。'
  return isMistyped(content.partyIdentity ?? '') ? '身份证号码不正确，请对照证件改正，或暂不填写。' : undefined
}

async function finaliseSighting(book: Notebook, crew: Card[]) {
  await note(book, {})
  const lack = lackOfClue(book.visit)
  if (lack) throw new Hindrance(lack)
  const { content, sighted } = book.visit
  const agency = area.value?.counties.find(one => sighted!.division.startsWith(one.code))?.agency ?? book.setting.job.agency
  const jobDetails = { target: content.partyName || content.place, enterpriseId: sighted!.enterpriseId, agency, ...pointOf(book.visit) }
  await book.resettle(await settingOf(book.id, crew, jobDetails))
}

/** 只存线索. */
export async function keepAsClue(book: Notebook) {
  await finaliseSighting(book, [])
  await book.add(() => ({ closed: true }))
}

/** 现在做笔录: turns the sighting into an ordinary visit, and copies the typed text into its record. */
export async function inspectNow(book: Notebook, secondId: string) {
  await book.settled()
  const [me, second, { matter, urgency }] = [ownCard(), cards().find(card => card.personId === secondId), book.visit.sighted!]
  if (!matter) throw new Hindrance('请先简要描述现场情况。')
  if (!me || !second) throw new Hindrance('制作笔录须有两名持证执法人员，请选择同行人员；如仅有一人，请只保存线索。')
  if (!urgency) throw new Hindrance('仅情况紧急时可未经批准先行检查。请选择紧急原因；如不紧急，请只保存线索。')
  await finaliseSighting(book, [me, second])
  await book.add(() => ({
    arrival: { form: null },
    sighted: { ...book.visit.sighted!, secondId },
    write: { violation: ended(matter), drafted: { violation: drafted(book.setting.job, undefined, book.visit).violation } },
  }))
}

/** Replaces a colleague who was picked by mistake. The right colleague has to prove their presence, and everybody signs again. */
export async function correctSecond(book: Notebook, second: Card) {
  await book.add(() => ({ sighted: { ...book.visit.sighted!, secondId: second.personId } }))
  // The officer may have declined to drop the signatures.
  if (book.visit.sighted!.secondId !== second.personId) return
  const crewSetting = await settingOf(book.id, [book.setting.cards[0]!, second])
  await book.resettle({ ...book.setting, cards: crewSetting.cards, job: { ...book.setting.job, crew: crewSetting.job.crew } })
}
