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

/** `leading` is for users who neither inspect nor report from a grid: they store nothing on the phone. */
export type Stage = 'waking' | 'unfit' | 'sign-in' | 'set-up' | 'locked' | 'open' | 'leading'
export const stage = ref<Stage>('waking')

/** The phone as the server knows it. Its key identifies the phone and opens nothing; a lost phone is reported. */
export type Phone = Schemas['EnrolPhoneEnrolled'] & { signer: CryptoKey, reportsOnly?: boolean, enrolledAs?: string }
export const phone = shallowRef<Phone>()
/** Whether the phone belongs to a grid worker, who reports and has no tasks. */
export const reportsOnly = computed(() => !!phone.value?.reportsOnly)
const onlyReports = (duties: readonly string[] = []) => duties.includes('registerClues') && !duties.includes('readClues')

/** Who is signed in; undefined while the server has not been asked. */
export const session = shallowRef<Answer<'/api/session'>>()

// An enrolled phone identifies its owner but no post: it starts without the server, and its pending data are sent under any post of its officer.
const shownPost = () => stage.value === 'leading' ? session.value?.post : undefined
watch([stage, session], () => showPost(shownPost()?.id), { flush: 'sync' })
watch(phone, () => nameOwner(phone.value?.enrolledAs ?? phone.value?.personId), { flush: 'sync' })

/** Adopts the id that the server now gives the owner, the only person whom it answers. The id changes when the account is linked to a person. Requests still
 * carry the id used at enrolment, so that the phone stays with the account if the link is undone. */
export async function followOwner(personId: string) {
  const oldPhone = phone.value
  if (!oldPhone || oldPhone.personId === personId) return
  const { name } = await get('/api/session')
  await store.plain.put(phone.value = { ...oldPhone, personId, personName: name, enrolledAs: oldPhone.enrolledAs ?? oldPhone.personId }, 'phone')
}

interface Vault { id: string, lock: Lock, key: Bytes, /** The key wrapped for the house; earlier editions made none. */ forHouse?: string, isDemo?: boolean }
export const vault = shallowRef<Vault>()
/** The PIN of a vault that opens by itself. It protects nothing, so only a demo city, whose password is public too, offers it. */
const demoPin = 'demo'
export const setUpForDemo = () => setUp(demoPin)
let unlockedKey: CryptoKey | undefined

// The phone itself limits passkey attempts. A vault that the server cannot open is never barred, because its unsent data would be lost.
const countsTries = () => vault.value?.lock.way === 'pin' && !!vault.value.forHouse

/** True after too many wrong PINs: the officer can continue only with a new key. Nothing is wiped. */
export const barred = computed(() => countsTries() && tries.value >= mostTries)
export const barredWords = `解锁密码连续输错 ${mostTries} 次，已停用。请更换密钥。`

/** The key of everything on the phone, in memory only. */
export function vaultKey() {
  if (!unlockedKey) throw new Hindrance('应用已锁定，请先解锁。')
  return unlockedKey
}

/** Determines the phone's stage at start-up and after a sign-in. An enrolled phone does not contact the server. */
export async function wake() {
  if (!isSecureContext) { stage.value = 'unfit'; return }
  [phone.value, vault.value] = await store.plain.bulkGet(['phone', 'vault']) as [Phone?, Vault?]
  await recallTries()
  if (vault.value?.isDemo && !unlockedKey) return unlock(demoPin)
  if (vault.value) { stage.value = unlockedKey ? 'open' : 'locked'; return }
  try {
    session.value = await get('/api/session')
    stage.value = session.value.passwordDue ? 'sign-in' : session.value.duties.includes('inspect') || onlyReports(session.value.duties) ? 'set-up' : 'leading'
  } catch (thrown) {
    if (!(thrown instanceof Problem)) throw thrown
    stage.value = 'sign-in'
  }
}

/** The enforcement officer post of a user who is signed in with another post. */
export const fieldPost = (of = session.value) => of?.duties.includes('inspect') ? undefined : of?.posts.find(post => post.role === 'enforcementOfficer')

export const takePost = (postId: string) => call('POST', '/api/session/post', { postId, together: false })

/** False when the password has to be changed first. */
export async function signIn(name: string, password: string, code = '') {
  await call('POST', '/api/session', { name: name.trim(), password, code: code.trim() || null })
  showPost(undefined)
  return finishSignIn()
}

export async function changePassword(current: string, password: string) {
  await call('POST', '/api/session/password', { current, password })
  await finishSignIn()
}

async function finishSignIn() {
  const newSession = await get('/api/session').catch(async (thrown: unknown) => {
    if (!(thrown instanceof Problem) || thrown.code !== 'other-person') throw thrown
    await call('DELETE', '/api/session')
    throw new Hindrance(`本机由${phone.value?.personName}登记，请使用本人的账号登录。`)
  })
  if (newSession.passwordDue) return false
  if (newSession.factorDue) throw new Hindrance('从此处登录须使用动态码。请先在电脑上登录，在右上角菜单“动态码”中设置。')
  // A session begins in the oldest post. A user who heads visits may have come to approve, and switches post under 我.
  const post = phone.value || !newSession.duties.includes('triageClues') ? fieldPost(newSession) : undefined
  if (post) await takePost(post.id)
  session.value = post ? await get('/api/session') : newSession
  signedOut.value = false
  await wake()
  return true
}

async function enrol() {
  const pair = await crypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, false, ['sign'])
  const name = /iPhone|iPad|HarmonyOS|OpenHarmony|Android/.exec(navigator.userAgent)?.[0] ?? '浏览器'
  const enrolled = await call('POST', '/api/phones', { name, publicKey: base64(await crypto.subtle.exportKey('spki', pair.publicKey)) })
  const created = { ...enrolled, signer: pair.privateKey, reportsOnly: onlyReports(session.value?.duties) }
  await store.plain.put(created, 'phone')
  phone.value = created
}

/** The phone's signature over a text: ECDSA P-256, base64. */
export const signed = async (text: string) => base64(await crypto.subtle.sign({ name: 'ECDSA', hash: 'SHA-256' }, phone.value!.signer, utf8(text)))

/** Wraps a secret so that only the server can read it: RSA-OAEP, base64. */
export async function wrapped(secret: Bytes) {
  const serverKey = await crypto.subtle.importKey('spki', fromBase64(phone.value!.sealingKey), { name: 'RSA-OAEP', hash: 'SHA-256' }, false, ['encrypt'])
  return base64(await crypto.subtle.encrypt({ name: 'RSA-OAEP' }, serverKey, secret))
}

// Wraps the secret with the phone's id, so that the server uses it only for this phone's officer and not for anyone who copied it.
const forHouse = (secret: Bytes) => wrapped(new Uint8Array([...secret, ...utf8(phone.value!.id)]))

const deriveKey = (lock: Lock, pin = '') => lock.way === 'pin' ? byPin(pin, lock.salt) : byPasskey(lock.credential, lock.salt)

/** Creates a vault, locked by a PIN or, without a PIN, by a passkey. For an officer who is locked out it replaces the old vault and needs no network: data
 * encrypted with the old key can still be sent, and the server decrypts them. */
export async function setUp(pin?: string) {
  if (!phone.value) await enrol()
  const salt = random(32)
  const lock: Lock = pin ? { way: 'pin', salt } : { way: 'passkey', salt, credential: await newPasskey(phone.value!.personName) }
  const [id, secret] = [newId(), random(32)]
  const created = { id, lock, key: await seal(await deriveKey(lock, pin), secret, id), forHouse: await forHouse(secret), isDemo: pin === demoPin }
  await store.transaction('rw', store.plain, store.shelf, async () => {
    await strand(vault.value?.forHouse)
    await store.plain.put(created, 'vault')
  })
  await forgetTries()
  unlockedKey = await keyOf(secret)
  vault.value = created
  stage.value = 'open'
  void navigator.storage?.persist?.()
}

export async function unlock(pin?: string) {
  const { id, lock, key } = vault.value!
  if (countsTries()) await countTry()
  if (barred.value && tries.value > mostTries) throw new Hindrance(barredWords)
  const secret = await unseal(await deriveKey(lock, pin), key, id).catch(() => {
    throw new Hindrance(barred.value ? barredWords : `解锁密码不正确，请重新输入。${countsTries() ? `还可尝试 ${mostTries - tries.value} 次。` : ''}`)
  })
  await forgetTries()
  if (!vault.value!.forHouse) {
    vault.value = { id, lock, key, forHouse: await forHouse(secret) }
    // Unlocking succeeds even if storage is full; the write is retried at the next unlock.
    await store.plain.put(vault.value, 'vault').catch(() => {})
  }
  unlockedKey = await keyOf(secret)
  stage.value = 'open'
}
