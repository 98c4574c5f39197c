import { Hindrance } from '../ui/feedback'
import { keyOf, random, utf8, type Bytes } from './seal'

/** How the key that opens a vault is derived. The key is never stored: a key that a browser calls "not extractable" is still readable in the browser's
 * files. */
export type Lock = { way: 'pin', salt: Bytes } | { way: 'passkey', salt: Bytes, credential: Bytes }

export async function byPin(pin: string, salt: Bytes) {
  const pinKey = await crypto.subtle.importKey('raw', utf8(pin.normalize('NFKC')), 'PBKDF2', false, ['deriveBits'])
  return keyOf(new Uint8Array(await crypto.subtle.deriveBits({ name: 'PBKDF2', hash: 'SHA-256', salt, iterations: 600_000 }, pinKey, 256)))
}

/** Whether the phone can ask for a fingerprint or face at all. Passkeys do not work on IP addresses. */
export const mayHavePasskey = async () => !/^[\d.]+$|:/.test(location.hostname) && 'PublicKeyCredential' in window
  && await PublicKeyCredential.isUserVerifyingPlatformAuthenticatorAvailable()

const throwUnverified = () => { throw new Hindrance('未通过指纹或面容验证，请再试一次。') }

/** The secret that a passkey derives from the salt (PRF); the passkey itself stays in the phone's secure part. */
export async function byPasskey(credential: Bytes, salt: Bytes) {
  const assertion = await navigator.credentials.get({
    publicKey: {
      challenge: random(32), userVerification: 'required', allowCredentials: [{ type: 'public-key', id: credential }],
      extensions: { prf: { eval: { first: salt } } },
    },
  }).catch(throwUnverified) as PublicKeyCredential
  const secret = assertion.getClientExtensionResults().prf?.results?.first
  if (!secret) throw new Hindrance('本机的指纹或面容无法用于加密，请改用解锁密码。')
  return keyOf(new Uint8Array(secret as ArrayBuffer))
}

export async function newPasskey(name: string): Promise<Bytes> {
  const newCredential = await navigator.credentials.create({
    publicKey: {
      challenge: random(32), rp: { name: '清鉴执法' }, user: { id: random(16), name, displayName: name },
      pubKeyCredParams: [{ type: 'public-key', alg: -7 }, { type: 'public-key', alg: -257 }],
      authenticatorSelection: { authenticatorAttachment: 'platform', residentKey: 'required', userVerification: 'required' }, extensions: { prf: {} },
    },
  }).catch(throwUnverified) as PublicKeyCredential
  return new Uint8Array(newCredential.rawId)
}
