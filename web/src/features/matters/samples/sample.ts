import type { RowOf } from '@/api/served'
import { words } from '@/api/words'

export type Sample = RowOf<'/api/samples'>

/** The reasons to doubt the sample as evidence; empty if there are none. */
export const doubtsOf = (sample: Sample) => [sample.reused && '瓶号重复', sample.receipt?.seal === 'broken' && '封条破损或不符'].filter(Boolean).join('、')

/** The bottle's chain of custody, in chronological order. */
export function custodyOf({ takenAt, takenBy, handovers, receipt }: Sample) {
  const appendNote = (text: string, note: string) => note ? `${text}（${note}）` : text
  return [
    { at: takenAt, text: `${takenBy}采样封存` },
    ...handovers.map(({ at, to, note }) => ({ at, text: appendNote(`交给${to}`, note) })),
    ...receipt ? [{ at: receipt.at, text: appendNote(`${receipt.laboratory} ${receipt.by}接收，封条${words.SealFound[receipt.seal].word}`, receipt.note) }] : [],
  ]
}
