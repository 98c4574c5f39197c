import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import type { SealedReceipt } from '../sending/exported'
import { base64, digest, keyOf, random, seal, utf8 } from '../vault/seal'
import { shelved } from '../vault/shelved'
import { phone, signed, wrapped } from '../vault/vault'

/** A paper that was served, on its way to the server. `about` is the id of the paper, or that of the order itself. */
export type Served = { kind: 'served', about: string, word: string, receipt: Schemas['SignedReceipt'], order?: MadeOrder }
export type MadeOrder = Omit<Schemas['ReceiveSiteOrderRequest'], 'receipt'>

/** The receipts that the server accepted most recently, the latest first, each with any reason why it needs manual handling there. */
export const taken = shelved<{ about: string, word: string, at: string, obstacle: string | null }[]>('served', [])

export async function deliverServed(id: string, { about, word, receipt, order }: Served) {
  const obstacle = order
    ? await call('POST', '/api/site-orders', { ...order, receipt }).then(() => null)
    : (await call('POST', '/api/phone-services', { id, paperId: about, receipt })).obstacle
  await taken.change(all => [{ about, word, at: receipt.at, obstacle }, ...all.filter(one => one.about !== about)].slice(0, 300))
}

/** Prepares a served paper for an export: encrypted for the server, and signed by this phone. */
export async function sealServed(id: string, { about, receipt, order }: Served): Promise<SealedReceipt> {
  const [secret, text] = [random(32), utf8(JSON.stringify(order ? { order: { ...order, receipt } } : { service: { id, paperId: about, receipt } }))]
  return {
    phoneId: phone.value!.id, key: await wrapped(secret), sealed: base64(await seal(await keyOf(secret), text, 'served')),
    signature: await signed(`served\n${await digest(text)}`),
  }
}
