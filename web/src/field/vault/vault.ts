import { computed, ref, shallowRef, watch } from 'vue'
import { call, get, nameOwner, showPost } from '@/api/client'
import { Problem } from '@/api/problem'
import type { Answer, Schemas } from '@/api/served'
import { signedOut } from '../link/link'
import { Hindrance } from '../ui/feedback'
import { byPasskey, byPin, newPasskey, type Lock } from './locks'
import { base64, fromBase64, keyOf, newId, random, seal, unseal, utf8, type Bytes } from './seal'
import { store } from './store'
import { strand } from './stranded'
import { countTry, forgetTries, mostTries, recallTries, tries } from './tries'

/** `leading` is for those who neither inspect nor report from a grid: they keep nothing on the phone. */
export type Stage = 'waking' | 'unfit' | 'sign-in' | 'set-up' | 'locked' | 'open' | 'leading'
export const stage = ref<Stage>('waking')

/** The phone as the server knows it. Its key identifies the phone and opens nothing; a lost phone is reported. */
export type Phone = Schemas['EnrolPhoneEnrolled'] & { signer: CryptoKey, reportsOnly?: boolean, enrolledAs?: string }
export const phone = shallowRef<Phone>()
/** It is a grid worker's, who reports and has no tasks. */
export const reportsOnly = computed(() => !!phone.value?.reportsOnly)
const onlyReports = (duties: readonly string[] = []) => duties.includes('registerClues') && !duties.includes('readClues')

/** Who is signed in; undefined while the server has not been asked. */
export const session = shallowRef<Answer<'/api/session'>>()

// An enrolled phone names its owner and no post: it starts without the server, and what waits on it is sent in any post of its officer.
const shownPost = () => stage.value === 'leading' ? session.value?.post : undefined
watch([stage, session], () => showPost(shownPost()?.id), { flush: 'sync' })
watch(phone, () => nameOwner(phone.value?.enrolledAs ?? phone.value?.personId), { flush: 'sync' })

/**
 * Takes the id that the server now gives the owner, who is the only one whom it answers. The id changes when his account is joined to a person.
 * Requests go on naming the id of the enrolment, so that the phone stays with the account if the joining is taken back.
 */
export async function followOwner(personId: string) {
  const was = phone.value
  if (!was || was.personId === personId) return
  const { name } = await get('/api/session')
  await store.plain.put(phone.value = { ...was, personId, personName: name, enrolledAs: was.enrolledAs ?? was.personId }, 'phone')
}

interface Vault { id: string, lock: Lock, key: Bytes, /** The key wrapped for the house; earlier editions made none. */ forHouse?: string }
export const vault = shallowRef<Vault>()
let opened: CryptoKey | undefined

// The phone limits the tries of a passkey itself. A vault that the server cannot open is never barred: what waits in it would be lost.
const counted = () => vault.value?.lock.way === 'pin' && !!vault.value.forHouse

/** Too many wrong PINs: only a new key leads on. Nothing is wiped. */
export const barred = computed(() => counted() && tries.value >= mostTries)
export const barredWords = `解锁口令连续输错 ${mostTries} 次，已经停用。请换一把新钥匙。`

/** The key of everything on the phone, in memory only. */
export function vaultKey() {
  if (!opened) throw new Hindrance('应用已经锁定，请先解锁。')
  return opened
}

/** Finds out at start, and after a sign-in, how far this phone has come. An enrolled phone asks no server. */
export async function wake() {
  if (!isSecureContext) { stage.value = 'unfit'; return }
  [phone.value, vault.value] = await store.plain.bulkGet(['phone', 'vault']) as [Phone?, Vault?]
  await recallTries()
  if (vault.value) { stage.value = opened ? 'open' : 'locked'; return }
  try {
    session.value = await get('/api/session')
    stage.value = session.value.passwordDue ? 'sign-in' : session.value.duties.includes('inspect') || onlyReports(session.value.duties) ? 'set-up' : 'leading'
  } catch (thrown) {
    if (!(thrown instanceof Problem)) throw thrown
    stage.value = 'sign-in'
  }
}

/** The officer's post, of somebody who is signed in with another. */
export const fieldPost = (of = session.value) => of?.duties.includes('inspect') ? undefined : of?.posts.find(post => post.role === 'enforcementOfficer')

export const takePost = (postId: string) => call('POST', '/api/session/post', { postId, together: false })

/** False when the password has to be changed first. */
export async function signIn(name: string, password: string, code = '') {
  await call('POST', '/api/session', { name: name.trim(), password, code: code.trim() || null })
  showPost(undefined)
  return enter()
}

export async function changePassword(current: string, password: string) {
  await call('POST', '/api/session/password', { current, password })
  await enter()
}

async function enter() {
  const now = await get('/api/session').catch(async (thrown: unknown) => {
    if (!(thrown instanceof Problem) || thrown.code !== 'other-person') throw thrown
    await call('DELETE', '/api/session')
    throw new Hindrance(`这部手机是${phone.value?.personName}登记的，请用本人的账号登录。`)
  })
  if (now.passwordDue) return false
  if (now.factorDue) throw new Hindrance('从这里登录须用动态码。请先在电脑上登录，在右上角菜单“动态码”中设置。')
  // A session begins in the oldest post. Whoever heads visits may have come to approve, and changes under 我.
  const post = phone.value || !now.duties.includes('triageClues') ? fieldPost(now) : undefined
  if (post) await takePost(post.id)
  session.value = post ? await get('/api/session') : now
  signedOut.value = false
  await wake()
  return true
}

async function enrol() {
  const pair = await crypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, false, ['sign'])
  const name = /iPhone|iPad|HarmonyOS|OpenHarmony|Android/.exec(navigator.userAgent)?.[0] ?? '浏览器'
  const enrolled = await call('POST', '/api/phones', { name, publicKey: base64(await crypto.subtle.exportKey('spki', pair.publicKey)) })
  const made = { ...enrolled, signer: pair.privateKey, reportsOnly: onlyReports(session.value?.duties) }
  await store.plain.put(made, 'phone')
  phone.value = made
}

/** The phone's signature over a text: ECDSA P-256, base64. */
export const signed = async (text: string) => base64(await crypto.subtle.sign({ name: 'ECDSA', hash: 'SHA-256' }, phone.value!.signer, utf8(text)))

/** Wraps a secret so that only the server can read it: RSA-OAEP, base64. */
export async function wrapped(secret: Bytes) {
  const house = await crypto.subtle.importKey('spki', fromBase64(phone.value!.sealingKey), { name: 'RSA-OAEP', hash: 'SHA-256' }, false, ['encrypt'])
  return base64(await crypto.subtle.encrypt({ name: 'RSA-OAEP' }, house, secret))
}

// With the id of the phone inside, the server uses the secret for this phone's officer and for nobody who copied it.
const forHouse = (secret: Bytes) => wrapped(new Uint8Array([...secret, ...utf8(phone.value!.id)]))

const opener = (lock: Lock, pin = '') => lock.way === 'pin' ? byPin(pin, lock.salt) : byPasskey(lock.credential, lock.salt)

/** Makes a vault, locked by a PIN or, without one, by a passkey. For an officer who is locked out it replaces the old vault and needs no network: what the old
 * key sealed can still be sent, and the server opens it. */
export async function setUp(pin?: string) {
  if (!phone.value) await enrol()
  const salt = random(32)
  const lock: Lock = pin ? { way: 'pin', salt } : { way: 'passkey', salt, credential: await newPasskey(phone.value!.personName) }
  const [id, secret] = [newId(), random(32)]
  const made = { id, lock, key: await seal(await opener(lock, pin), secret, id), forHouse: await forHouse(secret) }
  await store.transaction('rw', store.plain, store.shelf, async () => {
    await strand(vault.value?.forHouse)
    await store.plain.put(made, 'vault')
  })
  await forgetTries()
  opened = await keyOf(secret)
  vault.value = made
  stage.value = 'open'
  void navigator.storage?.persist?.()
}

export async function unlock(pin?: string) {
  const { id, lock, key } = vault.value!
  if (counted()) await countTry()
  if (barred.value && tries.value > mostTries) throw new Hindrance(barredWords)
  const secret = await unseal(await opener(lock, pin), key, id).catch(() => {
    throw new Hindrance(barred.value ? barredWords : `解锁口令不对，请重新输入。${counted() ? `还可以试 ${mostTries - tries.value} 次。` : ''}`)
  })
  await forgetTries()
  if (!vault.value!.forHouse) {
    vault.value = { id, lock, key, forHouse: await forHouse(secret) }
    // A full phone still unlocks; the next time tries again.
    await store.plain.put(vault.value, 'vault').catch(() => {})
  }
  opened = await keyOf(secret)
  stage.value = 'open'
}
