import type { Schemas } from '@/api/served'
import type { FormAnswer } from '@/ui/answers'

export type Content = Required<Schemas['RecordContent']>
export type Measurement = Schemas['Measurement']
export type Signing = Schemas['FieldNoteSigning']
export type Taken = Schemas['FieldNoteExhibitFile']
export type Caption = Schemas['FieldNoteExhibitCaption']

type Stamp = 'n' | 'prev' | 'at' | 'clock' | 'fix'

/** What a note says, without its place in the chain and its clocks. */
export type Said = Partial<Omit<Schemas['FieldNote'], Stamp | 'write'>> & { write?: Partial<Content> }

/** One step taken on site, as the server reads it. */
export type Note = Pick<Schemas['FieldNote'], Stamp> & Said

export type Exhibit = Taken & Omit<Caption, 'fileId'> & { at: string }

/** The question of what is filmed because the party will not sign: it comes after the text, and changes nothing in it. */
export const refusalItem = 'refusal'

const blank: Content = {
  place: '', longitude: null, latitude: null, accuracy: null, partyName: '', creditCode: '', partyAddress: '', legalRepresentative: '',
  siteContact: '', siteContactDuty: '', siteContactIdentity: '', siteContactPhone: '', certificateShownAt: null, rightsReadAt: null, partyConfirmed: null,
  confirmationNote: '', withdrawalOfferedAt: null, withdrawalAsked: false, withdrawalNote: '', production: '', permits: '', treatment: '', violation: '',
  sampling: '', other: '', answers: [], measurements: [], interviews: [], samples: [], putRight: [], found: null, measures: '', drafted: {},
  partyForm: null, partyIdentity: null, noticeHandedAt: null,
}

/** The telephone that came from the enterprise's file is its contact's: it goes when somebody else is named. */
export const contactNamed = (siteContact: string, was: Pick<Content, 'siteContactPhone'>, known: Partial<Content>) =>
  ({ siteContact, siteContactPhone: siteContact !== known.siteContact && was.siteContactPhone === known.siteContactPhone ? '' : was.siteContactPhone })

/** Tells the signers of a record apart. */
export const signerOf = ({ role, personId, name }: Pick<Signing, 'role' | 'personId' | 'name'>) => `${role}:${role === 'interviewee' ? name : personId}`

/** The state of a visit after these notes. A text that was read stays valid until the next note; its signatures lapse with it. */
export function readNotes(notes: readonly Note[]) {
  let [content, startedAt] = [blank, notes[0]!.at]
  const answers = new Map<string, FormAnswer>()
  const exhibits = new Map<string, Exhibit>()
  const signatures = new Map<string, Signing & { at: string }>()
  let colleague: Note | undefined
  let tally: string | undefined
  let sheet: string | undefined
  let sighted: Schemas['FieldNoteSightingDetails'] | undefined
  for (const note of notes) {
    const { write, answer, exhibit, caption, signed } = note
    if (write) content = { ...content, ...write }
    if (answer) answers.set(answer.itemId, answer)
    if (exhibit && exhibit.medium !== 'signature') exhibits.set(exhibit.fileId, { ...exhibit, at: note.at, subject: '', proves: '', place: '', left: false })
    if (caption) exhibits.set(caption.fileId, { ...exhibits.get(caption.fileId)!, ...caption })
    if (note.arrival) [startedAt, colleague] = [note.at, undefined]
    const replaced = !!note.sighted && note.sighted.secondId !== sighted?.secondId
    if (replaced) colleague = tally = undefined
    sighted = note.sighted ?? sighted
    if (note.colleague) colleague = note
    tally = note.tally ?? tally
    if (signed) signatures.set(signerOf(signed), { ...signed, at: note.at })
    const about = exhibits.get(exhibit?.fileId ?? caption?.fileId ?? '')
    if (note.read || replaced || write || answer || note.colleague || note.tally || note.abandoned || (about && about.itemId !== refusalItem)) {
      sheet = note.read ?? undefined
      signatures.clear()
    }
  }
  return {
    startedAt,
    content: { ...content, answers: [...answers.values()] },
    exhibits: [...exhibits.values()],
    colleague: colleague && { ...colleague.colleague!, at: colleague.at },
    tally,
    sheet,
    signatures: [...signatures.values()],
    closedAt: notes.find(note => note.closed)?.at,
    sighted,
  }
}

export type Visit = ReturnType<typeof readNotes>

/** Those that stand in the record. */
export const listed = (visit: Visit) => visit.exhibits.filter(one => !one.left && one.itemId !== refusalItem)

export const mediumWords = { photo: '照片', film: '录像', sound: '录音', paper: '书证', signature: '签名' }
